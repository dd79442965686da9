import type { HostAccess } from "../../provider/access";
import { shellFile } from "../../provider/shell-file";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import type { CommandContext } from "../run";
import { fetchHostKey } from "../trust/handshake";
import { accept } from "../trust/trust";
import type { NewHost } from "./files";
import type { InitArgs } from "./write";

const GATHER_FACTS = shellFile(__dirname, "look.sh");

/** The facts that are detected on a machine. */
export interface Found {
  readonly architecture: string;
  /** In GiB, rounded. */
  readonly memory: number;
  /** Paths of its empty disks under /dev/disk/by-id/. */
  readonly emptyDisks: readonly string[];
}

/** Reads a machine, and changes nothing. @throws UnreachableError, RemoteError */
export async function gatherFacts(access: HostAccess, pool: Pool): Promise<Found> {
  const { facts, stdout } = await new Probes(pool).ask(access, { text: GATHER_FACTS }, false);
  return {
    architecture: facts["architecture"] ?? "",
    memory: Math.round(Number(facts["memory"]) / 2 ** 20),
    emptyDisks: stdout.split("\n").filter((line) => line !== ""),
  };
}

/**
 * Detects what the user has not specified about the machines. Logs in only after the user has confirmed the host key. An
 * unreachable machine stays as it was described.
 */
export async function survey(
  { site, machines }: InitArgs,
  context: Omit<CommandContext, "project">,
): Promise<NewHost[]> {
  const pool = new Pool(context.env);
  const keys = new Map<string, string>();
  const known: NewHost[] = [];
  const args = { stack: site, replace: [], fingerprints: new Map<string, string>() };
  try {
    for (const machine of machines) {
      const { name, address, user = "root" } = machine;
      const access = { host: name, address, port: 22, user, hostKey: "" };
      try {
        const hostKey = await fetchHostKey(access, pool);
        const subject = { name, address, port: 22, user, offline: false };
        if (!(await accept(subject, hostKey, keys, args, context))) {
          known.push(machine);
          continue;
        }
        keys.set(name, hostKey);
        known.push(
          completed({ ...machine, hostKey }, await gatherFacts({ ...access, hostKey }, pool)),
        );
      } catch (error) {
        context.say(`${name}: ${error instanceof Error ? error.message : String(error)}`);
        known.push({ ...machine, ...(keys.has(name) && { hostKey: keys.get(name)! }) });
      }
    }
  } finally {
    await pool.close();
  }
  return known;
}

/** What the user specified takes precedence. A storage host uses all its empty disks if none is named. */
export function completed(machine: NewHost, found: Found): NewHost {
  const takesAll = machine.roles.includes("storage") && machine.disks.length === 0;
  const { architecture, memory, emptyDisks } = found;
  const free = takesAll ? [] : emptyDisks.filter((disk) => !machine.disks.includes(disk));
  return {
    ...machine,
    architecture: machine.architecture ?? architecture,
    disks: takesAll ? emptyDisks : machine.disks,
    notes: [`${memory} GiB of memory`, ...free.map((disk) => `an empty disk: ${disk}`)],
  };
}
