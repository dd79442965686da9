import { size } from "../../components/common/units";
import { folderOf, isUrl } from "../../components/data/backups/schema";
import { localDirectory } from "../../components/data/volumes/live/local-disk";
import { InventoryError } from "../../inventory/inventory-error";
import { isPublic } from "../../inventory/network";
import { isWithin } from "../../inventory/validate/mounts";
import { sshConfigOf } from "../../provider/ssh/config";
import type { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { type CommandContext, isYes } from "../run";
import type { InitArgs } from "./arguments";
import { type BackupChoice, cephMountPoint, dataHostOf, type NewHost } from "./files";
import { confirmedHostKey } from "./host-key";
import type { Inspected } from "./inspect";
import { machineScript } from "./script";
import type { Found } from "./survey";

/** Another machine than the one with the volumes, preferably at home. */
export function suggestedDestination(hosts: readonly NewHost[]): string {
  const others = hosts.filter(({ name }) => name !== dataHostOf(hosts));
  return `${(others.find(({ address }) => !isPublic(address)) ?? others[0] ?? hosts[0]!).name}:/srv/backups`;
}

/**
 * Asks where backups go, until the answer is valid. @param validate throws an InventoryError
 * @throws Error if nobody is asked
 */
export async function chooseBackups(
  args: InitArgs,
  machines: readonly Inspected[],
  found: ReadonlyMap<string, Found>,
  validate: (choice: BackupChoice) => unknown,
  pool: Pool,
  context: CommandContext,
): Promise<BackupChoice> {
  const { say } = context;
  const ask = args.yes || args.backups ? undefined : context.ask;
  const usual = suggestedDestination(machines.map(({ host }) => host));
  const question = `\nWhere should the nightly backups go? Write HOST:/FOLDER, ssh://USER@SERVER/FOLDER or none.\n[${usual}] `;
  for (;;) {
    const answer = args.backups ?? (await ask?.(question))?.trim() ?? "";
    const to = answer === "" || isYes(answer) ? usual : answer;
    if (to === "none") return to;
    try {
      const choice = isUrl(to) ? { to, hostKey: await serverKey(to, pool, context) } : { to };
      validate(choice);
      const warning = (await isBesideData(to, machines, pool))
        ? `${to} is on the same disk as the applications' data. It undoes mistakes and failed upgrades, but\n` +
          "  it is lost with that disk. Choose another disk or machine, or add a copy in an S3 bucket (docs/guides/backup-copy.md)."
        : await sizeWarning(to, machines, found, pool);
      if (warning === undefined) return choice;
      say(`warning: ${warning}`);
      if (ask === undefined || isYes(await ask("Use it anyway? [yes, no] "))) return choice;
    } catch (error) {
      const reason =
        error instanceof InventoryError
          ? error.faults.map((fault) => fault.reason).join("\n")
          : (error as Error).message;
      if (ask === undefined) throw new UsageError(`--backups: ${reason}`);
      say(reason);
    }
  }
}

async function serverKey(url: string, pool: Pool, context: CommandContext): Promise<string> {
  const { hostname, port: written, username: user } = new URL(url);
  const [address, port] = [hostname.replace(/^\[|\]$/g, ""), written || "22"];
  const config = await sshConfigOf(address, ["-p", port], context.env);
  return confirmedHostKey(
    { host: address, address, port: Number(port), user, hostKey: "" },
    config,
    new Map(),
    pool,
    context,
  );
}

async function isBesideData(
  to: string,
  machines: readonly Inspected[],
  pool: Pool,
): Promise<boolean> {
  const hosts = machines.map(({ host }) => host);
  const own = folderOf(to);
  if (own === undefined) return false;
  if (hosts.some(({ roles }) => roles.includes("storage")))
    return isWithin(own.folder, cephMountPoint);
  if (own.host !== dataHostOf(hosts)) return false;
  const { access } = machines.find(({ host }) => host.name === own.host)!;
  const script = {
    text: machineScript("report_disks"),
    vars: { backups: own.folder, data: localDirectory },
  };
  const { facts } = await new Probes(pool).ask(access, script, true);
  return rows(facts["backups"]).some((disk) => rows(facts["data"]).includes(disk));
}

/** What Ceph's disks can hold with as many replicas as `init` writes; 0 without Ceph. */
export function cephCapacity(hosts: readonly NewHost[], found: ReadonlyMap<string, Found>): number {
  const storing = hosts.filter(({ roles }) => roles.includes("storage"));
  const sizes = storing.flatMap(({ name, disks }) =>
    disks.map((disk) => found.get(name)?.diskBytes?.[disk] ?? 0),
  );
  return sizes.reduce((sum, bytes) => sum + bytes, 0) / Math.min(3, storing.length || 1);
}

/** Volumes are seldom full, and Borg compresses, so half of their room is taken to be enough. */
export function describeShortage(
  to: string,
  freeBytes: number,
  volumeBytes: number,
): string | undefined {
  if (freeBytes >= volumeBytes / 2) return undefined;
  return `${to} has ${size(freeBytes)} free, and the volumes can hold ${size(volumeBytes)}. Backups fail once it is full, so choose a larger disk if you expect more data than that.`;
}

async function sizeWarning(
  to: string,
  machines: readonly Inspected[],
  found: ReadonlyMap<string, Found>,
  pool: Pool,
): Promise<string | undefined> {
  const hosts = machines.map(({ host }) => host);
  const freeAt = async (name: string | undefined, folder: string) => {
    const access = machines.find(({ host }) => host.name === name)?.access;
    const script = { text: machineScript("report_free_space"), vars: { folder } };
    return access && Number((await new Probes(pool).ask(access, script, true)).facts["free"]);
  };
  const own = folderOf(to);
  const free = own && (await freeAt(own.host, own.folder));
  if (free === undefined) return undefined;
  return describeShortage(
    to,
    free,
    (await freeAt(dataHostOf(hosts), localDirectory)) ?? cephCapacity(hosts, found),
  );
}
