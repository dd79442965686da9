import { setTimeout as pause } from "node:timers/promises";
import type { HostAccess } from "../../provider/access";
import type { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import type { Dialogue } from "../run";
import type { NewHost } from "./files";
import type { Inspected } from "./inspect";
import { machineScript } from "./script";

const REBOOT_SECONDS = 300;

/** The facts that are detected on a machine. */
export interface Found {
  readonly architecture: string;
  readonly hasMemoryCgroup?: boolean;
  /** In GiB, rounded. */
  readonly memory: number;
  /** Paths of its empty disks under /dev/disk/by-id/. */
  readonly emptyDisks: readonly string[];
  /** Their sizes, by path. @default unknown */
  readonly diskBytes?: Readonly<Record<string, number>>;
}

/** Reads a machine, and changes nothing. @throws UnreachableError, RemoteError */
export async function gatherFacts(access: HostAccess, pool: Pool): Promise<Found> {
  const { facts, stdout } = await new Probes(pool).ask(
    access,
    { text: machineScript("report_machine") },
    true,
  );
  const emptyDisks = stdout.split("\n").filter((line) => line !== "");
  return {
    architecture: facts["architecture"] ?? "",
    hasMemoryCgroup: "cgroup" in facts,
    memory: Math.round(Number(facts["memory"]) / 2 ** 20),
    emptyDisks,
    diskBytes: Object.fromEntries(emptyDisks.map((disk) => [disk, Number(facts[`bytes:${disk}`])])),
  };
}

/**
 * Reads a prepared machine as every later command will, which also proves that the key and sudo
 * work. @throws Error
 */
export async function survey(
  { host, access, facts }: Inspected,
  pool: Pool,
  { say }: Dialogue,
): Promise<Found> {
  if (facts.withoutCgroup) {
    say(`Waiting for ${host.name} to reboot.`);
    const deadline = Date.now() + REBOOT_SECONDS * 1000;
    while (!(await gatherFacts(access, pool).catch(() => undefined))?.hasMemoryCgroup) {
      if (Date.now() > deadline)
        throw new Error(
          `${host.name} is not back with a memory cgroup after ${REBOOT_SECONDS} s; check ${facts.withoutCgroup} there`,
        );
      await pause(5000);
    }
  }
  const found = await gatherFacts(access, pool);
  say(`${host.name} is ready: ${found.architecture}, ${found.memory} GiB of memory.`);
  return found;
}

/**
 * What the user specified takes precedence. A storage host uses all its empty disks if none is
 * named.
 */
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
