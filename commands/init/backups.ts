import { folderOf, isUrl } from "../../components/backups";
import { localDirectory } from "../../components/volumes";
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

/** Another machine than the one with the volumes, preferably at home. */
export function suggestedDestination(hosts: readonly NewHost[]): string {
  const others = hosts.filter(({ name }) => name !== dataHostOf(hosts));
  return `${(others.find(({ address }) => !isPublic(address)) ?? others[0] ?? hosts[0]!).name}:/srv/backups`;
}

/** Asks where backups go, until the answer is valid. @param validate throws an InventoryError @throws Error if nobody is asked */
export async function chooseBackups(
  args: InitArgs,
  machines: readonly Inspected[],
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
      if (!(await isBesideData(to, machines, pool))) return choice;
      say(
        `warning: ${to} is on the same disk as the applications' data. It undoes mistakes and failed upgrades, but\n` +
          "  it is lost with that disk. Choose another disk or machine, or add a copy in an S3 bucket (docs/backup-copy.md).",
      );
      if (ask === undefined || isYes(await ask("Use it anyway? [yes, no] "))) return choice;
    } catch (error) {
      const reason =
        error instanceof InventoryError
          ? error.faults.map((one) => one.reason).join("\n")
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
