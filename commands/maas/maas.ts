import type { MaasClient, MaasMachine } from "../../devices/maas/client";
import {
  type Known,
  knownHosts,
  type MaasSite,
  remarks,
  rolesOf,
} from "../../devices/maas/remarks";
import { didYouMean } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import { type Dialogue, isYes } from "../run";
import type { HostKey } from "./host-key";

export const acts = ["deploy", "reset"] as const;

/** The parsed command line. */
export interface MaasArgs {
  /** "roles" writes the roles that the MaaS tags imply into the inventory. */
  readonly act: "roles" | (typeof acts)[number];
  readonly stack: string;
  /** Names of hosts. Empty: all that MaaS knows. */
  readonly hosts: readonly string[];
  /** Do not ask for confirmation. */
  readonly yes: boolean;
}

/** MaaS, the inventory and the engine. */
export interface MaasContext extends Dialogue {
  readonly site: MaasSite;
  readonly client: Pick<MaasClient, "machines" | "allocate" | "deploy" | "release">;
  readonly makeHostKey: () => HostKey;
  /**
   * Writes one field of a host into the inventory. @param written the value, as YAML on one line
   */
  readonly write: (host: string, field: string, value: unknown) => void;
  /** `pulumi up`. @returns whether it succeeded */
  readonly converge: () => Promise<boolean>;
  readonly pause: (seconds: number) => Promise<void>;
}

const POLL_SECONDS = 10;
/** An installation takes six minutes on small machines, and erasing a large disk much longer. */
const MAX_POLLS = 360;

/** @returns whether everything asked for was done @throws UsageError */
export async function maas(args: MaasArgs, context: MaasContext): Promise<boolean> {
  const known = chosen(args, context.site, await context.client.machines());
  switch (args.act) {
    case "roles":
      return writeRoles(known, args, context);
    case "deploy":
      return deploy(known.filter(hasNoSystem), context);
    case "reset":
      return reset(known, args, context);
  }
}

/** @throws UsageError if a host does not exist, or MaaS does not know it */
function chosen(
  { hosts: wanted }: MaasArgs,
  site: MaasSite,
  machines: readonly MaasMachine[],
): readonly Known[] {
  const known = knownHosts(site, machines);
  const names = known.map(({ host }) => host.name);
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`MaaS knows no host ${unknown}; ${didYouMean(unknown, names)}`);
  return wanted.length === 0 ? known : known.filter(({ host }) => wanted.includes(host.name));
}

function writeRoles(known: readonly Known[], { stack }: MaasArgs, context: MaasContext): boolean {
  const { site, say, write } = context;
  const machines = known.map(({ machine }) => machine);
  let done = true;
  const hosts = known.map(({ host, machine }) => {
    const roles = rolesOf(site, machine);
    if (roles === undefined || roles.join() === host.roles.join()) return host;
    try {
      write(host.name, "roles", roles);
      say(`${host.name}: ${roles.join(", ")}`);
    } catch (error) {
      say((error as Error).message);
      done = false;
    }
    return { ...host, roles };
  });
  const left = remarks({ ...site, hosts }, machines, stack);
  left.forEach(say);
  if (left.length === 0 && done) say("The inventory agrees with MaaS.");
  return done;
}

function hasNoSystem({ machine }: Known): boolean {
  return !["Deployed", "Deploying"].includes(machine.status_name);
}

/** Deploys all machines in parallel. A failure is reported, and does not stop the others. */
async function deploy(known: readonly Known[], context: MaasContext): Promise<boolean> {
  if (known.length === 0) context.say("All machines that MaaS knows have an operating system.");
  return forEach(known, context, async ({ host, machine }) => {
    await makeDeployable(machine, context);
    const { pinned, userData } = context.makeHostKey();
    // Written first: MaaS installs the key even if its response is lost, and the key would then be
    // unknown.
    context.write(host.name, "hostKey", pinned);
    await context.client.deploy(machine.system_id, context.site.maas.ubuntu, userData);
    context.say(`${host.name}: MaaS installs Ubuntu's ${context.site.maas.ubuntu}`);
    await becomes("Deployed", machine, context);
    return "is installed";
  });
}

/**
 * @throws Error for a machine that MaaS would refuse: it may still be installed, so its host key
 * must stay pinned
 */
async function makeDeployable(machine: MaasMachine, context: MaasContext): Promise<void> {
  const { system_id: id, status_name: status } = machine;
  if (["Ready", "Allocated"].includes(status)) return;
  if (status !== "Failed deployment")
    throw new Error(`is ${status} in MaaS; run this again when it is Ready there`);
  await context.client.release(id, "keep");
  await becomes("Ready", machine, context);
}

/** Releases only what the inventory allows to erase. */
async function reset(
  known: readonly Known[],
  args: MaasArgs,
  context: MaasContext,
): Promise<boolean> {
  const { site, say, ask } = context;
  const { erase } = site.maas;
  const kept = known.filter(({ host }) => !erase.includes(host.name) && !erase.includes(site.name));
  if (kept.length > 0) {
    const names = kept.map(({ host }) => host.name).join(", ");
    throw new UsageError(
      `nothing may erase ${names}; to allow it, write under \`maas\` in the inventory: erase: [${names}]`,
    );
  }
  const names = known.map(({ host }) => host.name).join(", ");
  say(`1. release ${names}: everything on their disks is lost`);
  say(`2. install Ubuntu's ${site.maas.ubuntu} there`);
  say("3. pulumi up");
  if (!args.yes && (ask === undefined || !isYes(await ask("Do it? [yes, no] ")))) {
    say(`Nothing was changed.${ask ? "" : " There is nobody to ask; add --yes."}`);
    return false;
  }
  const released: Known[] = [];
  const all = await forEach(known, context, async ({ host, machine }) => {
    // A machine that was released manually still has its data, and only a release erases it.
    if (machine.status_name === "Ready") await context.client.allocate(machine.system_id);
    await context.client.release(machine.system_id, "erase");
    released.push({ host, machine: await becomes("Ready", machine, context) });
    return "is released";
  });
  const installed = await deploy(released, context);
  if (all && installed) return context.converge();
  say("Not all machines are back, so `pulumi up` was not run.");
  return false;
}

async function forEach(
  known: readonly Known[],
  { say }: MaasContext,
  act: (known: Known) => Promise<string>,
): Promise<boolean> {
  const done = known.map(async (machine) => {
    try {
      say(`${machine.host.name}: ${await act(machine)}`);
      return true;
    } catch (error) {
      say(`${machine.host.name}: ${(error as Error).message}`);
      return false;
    }
  });
  return (await Promise.all(done)).every(Boolean);
}

/**
 * Polls until a machine has the wanted status.
 * @throws Error if MaaS reports a failure, or after an hour
 */
async function becomes(
  wanted: string,
  { system_id: id }: MaasMachine,
  { client, pause }: MaasContext,
): Promise<MaasMachine> {
  let status = "";
  for (let polls = 0; polls < MAX_POLLS; polls += 1) {
    const found = (await client.machines()).find(({ system_id }) => system_id === id);
    status = found?.status_name ?? "gone";
    if (found?.status_name === wanted) return found;
    if (/fail|broken|gone/i.test(status)) break;
    await pause(POLL_SECONDS);
  }
  throw new Error(`is ${status} in MaaS; look at its events there`);
}
