import { packageRoot } from "../../inventory/project";
import { command } from "../../inventory/suggest";
import { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import { agreed, type CommandContext } from "../run";
import { chooseAlerts, parseReceiver } from "./alerts";
import type { InitArgs } from "./arguments";
import { chooseBackups } from "./backups";
import { chooseDomain, parseDomain } from "./domain";
import { roleFaults } from "./fit";
import { inspect, type Inspected, refuseForeign } from "./inspect";
import { acceptsCeph, chooseVirtualIp } from "./offers";
import { prepare } from "./prepare";
import {
  proposeRoles,
  renderProposal,
  storageCandidates,
  withMonitoringWhereItFits,
  withRole,
} from "./proposal";
import { completed, type Found, survey } from "./survey";
import { filesToWrite, type NewSite } from "./write";

type Validate = (site: NewSite) => unknown;

const noRoomForMonitoring = "no machine has the memory for monitoring beside its other roles";

/**
 * Inspects and prepares the machines, and asks what a complete site needs. It writes no file of the
 * project.
 * @returns undefined if the user does not agree to the changes
 * @throws Error
 */
export async function setUp(args: InitArgs, context: CommandContext): Promise<NewSite | undefined> {
  const validate = (site: NewSite) => filesToWrite(site, context.project, packageRoot());
  // The site's name, this folder and the options, before anybody types a password.
  validate({
    ...args,
    machines: [{ name: "node", address: "192.168.1.11", roles: [], disks: [] }],
  });
  parseReceiver(args.alerts ?? "none");
  parseDomain(args);
  const inspected: Inspected[] = [];
  // A pool remembers the keys that there were, and the logins that have failed.
  const [before, after] = [new Pool(context.env), new Pool(context.env)];
  try {
    for (const machine of args.machines) {
      context.say(`Inspecting ${machine.address}.`);
      inspected.push(await inspect(machine, inspected, before, context));
    }
    await refuseForeign(args.site, inspected, context);
    // Only root can tell which disks are empty, so roles are validated later.
    validate({
      ...args,
      machines: inspected.map(({ host }) => ({ ...host, roles: [], disks: [] })),
    });
    const planned = await agreeOnRoles(args, inspected, validate, context);
    if (planned === undefined) return undefined;
    if (!(await prepare(planned, args.yes === true, before, context))) return undefined;
    return await complete(args, planned, validate, after, context);
  } catch (error) {
    throw new UsageError(
      `${(error as Error).message.trim()}\nNo inventory was written. Remove the cause, and run this command again.`,
    );
  } finally {
    for (const { ssh } of inspected) ssh.close();
    await Promise.all([before.close(), after.close()]);
  }
}

/**
 * Before any machine is changed. @returns with their roles; undefined if the user does not agree
 * @throws UsageError
 */
async function agreeOnRoles(
  args: InitArgs,
  inspected: readonly Inspected[],
  validate: Validate,
  context: CommandContext,
): Promise<readonly Inspected[] | undefined> {
  const proposed = proposeRoles(inspected);
  const faults = roleFaults(proposed);
  if (faults.length > 0) throw new UsageError(faults.join("\n"));
  const machines = parseReceiver(args.alerts ?? "none")
    ? withMonitoringWhereItFits(proposed)
    : proposed;
  if (machines === undefined)
    throw new UsageError(`--alerts: ${noRoomForMonitoring}; write none, or add a machine`);
  if (args.virtualIp !== undefined) {
    const hosts = machines.map(({ host }) => ({
      ...host,
      roles: host.roles.filter((role) => role !== "storage"),
      disks: [],
    }));
    await chooseVirtualIp(
      args,
      hosts,
      (address) => validate({ ...args, machines: hosts, address }),
      context,
    );
  }
  context.say(["", ...renderProposal(machines)].join("\n"));
  // With fewer machines, there is nothing to choose.
  const isOpen = machines.length >= 3 && inspected.every(({ host }) => host.roles.length === 0);
  if (!isOpen || args.yes || !context.ask || (await agreed(context, "use these roles")))
    return machines;
  const example = machines.map(({ given, host }) =>
    [`${host.name}=${host.user}@${given.address}`, ...host.roles].join(","),
  );
  context.say(
    `To choose others, write them after each address:\n  ${command("init", [args.site, ...example].join(" "))}`,
  );
  return undefined;
}

/** Asks what only prepared machines can tell, and the rest. */
async function complete(
  args: InitArgs,
  planned: readonly Inspected[],
  validate: Validate,
  pool: Pool,
  context: CommandContext,
): Promise<NewSite> {
  const found = new Map<string, Found>(
    await Promise.all(
      planned.map(
        async (machine) => [machine.host.name, await survey(machine, pool, context)] as const,
      ),
    ),
  );
  const isProposed = args.machines.every(({ roles }) => roles.length === 0);
  const able = isProposed
    ? storageCandidates(planned, (name) => found.get(name)!.emptyDisks.length > 0)
    : [];
  const disks = able.map(({ host }) => ({
    host: host.name,
    bytes: found.get(host.name)!.diskBytes!,
  }));
  const storing = (await acceptsCeph(args, disks, context)) ? able : [];
  const chosen = planned
    .map((machine) => (storing.includes(machine) ? withRole(machine, "storage") : machine))
    .map((machine) => ({
      ...machine,
      host: completed(machine.host, found.get(machine.host.name)!),
    }));
  for (const { host } of isProposed ? [] : chosen)
    for (const disk of host.disks) context.say(`Ceph will use the disk ${disk} of ${host.name}.`);
  const hostsOf = (machines: readonly Inspected[]) => machines.map(({ host }) => host);

  let site: NewSite = { ...args, machines: hostsOf(chosen), complete: "none" };
  validate(site);
  const address = await chooseVirtualIp(
    args,
    site.machines,
    (address) => validate({ ...site, address }),
    context,
  );
  site = { ...site, address };
  const backups = await chooseBackups(
    args,
    chosen,
    found,
    (complete) => validate({ ...site, complete }),
    pool,
    context,
  );
  site = { ...site, complete: backups };
  const monitored = withMonitoringWhereItFits(chosen);
  if (monitored === undefined)
    context.say(`\nThe site gets no alerts, since ${noRoomForMonitoring}.`);
  const receiver = monitored && (await chooseAlerts(args, context));
  if (receiver) site = { ...site, machines: hostsOf(monitored), receiver };
  const servesWebApps = site.machines.some(({ roles }) => roles.includes("worker"));
  return servesWebApps ? { ...site, web: await chooseDomain(args, context) } : site;
}
