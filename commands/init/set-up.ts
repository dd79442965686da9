import { packageRoot } from "../../inventory/project";
import { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { chooseAlerts, parseReceiver } from "./alerts";
import type { InitArgs } from "./arguments";
import { chooseBackups } from "./backups";
import type { BackupChoice } from "./files";
import { inspect, type Inspected } from "./inspect";
import { roleFaults } from "./plan";
import { prepare } from "./prepare";
import { survey } from "./survey";
import { filesToWrite, type NewSite } from "./write";

/**
 * Inspects and prepares the machines, and asks what a complete site needs. It writes no file of the project.
 * @returns undefined if the user does not agree to the changes
 * @throws Error
 */
export async function setUp(args: InitArgs, context: CommandContext): Promise<NewSite | undefined> {
  const validate = (site: NewSite) => filesToWrite(site, context.project, packageRoot());
  // The site's name, this folder and --alerts, before anybody types a password.
  validate({
    ...args,
    machines: [{ name: "node", address: "192.168.1.11", roles: [], disks: [] }],
  });
  parseReceiver(args.alerts ?? "none");
  const inspected: Inspected[] = [];
  // A pool remembers the keys that there were, and the logins that have failed.
  const [before, after] = [new Pool(context.env), new Pool(context.env)];
  try {
    for (const machine of args.machines) {
      context.say(`Inspecting ${machine.address}.`);
      inspected.push(await inspect(machine, inspected, before, context));
    }
    // Only root can tell which disks are empty, so roles are validated later.
    validate({
      ...args,
      machines: inspected.map(({ host }) => ({ ...host, roles: [], disks: [] })),
    });
    const faults = roleFaults(inspected);
    if (faults.length > 0) throw new UsageError(faults.join("\n"));
    if (!(await prepare(inspected, args.yes === true, before, context))) return undefined;
    const machines = await Promise.all(inspected.map((one) => survey(one, after, context)));
    const siteWith = (complete: BackupChoice) => ({ ...args, machines, complete });
    validate(siteWith("none"));
    const backups = await chooseBackups(
      args,
      inspected,
      (choice) => validate(siteWith(choice)),
      after,
      context,
    );
    return { ...siteWith(backups), receiver: await chooseAlerts(args, context) };
  } catch (error) {
    throw new UsageError(
      `${(error as Error).message.trim()}\nNo inventory was written. Remove the cause, and run this command again.`,
    );
  } finally {
    for (const { ssh } of inspected) ssh.close();
    await Promise.all([before.close(), after.close()]);
  }
}
