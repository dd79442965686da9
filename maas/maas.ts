import { didYouMean } from "../inventory/suggest";
import { UsageError } from "../restore/order";
import type { MaasClient, Machine } from "./client";
import type { HostKey } from "./host-key";
import type { Order } from "./order";
import { type Known, knownHosts, type MaasSite, remarks, rolesOf } from "./remarks";

/** The environment of a run. */
export interface MaasRoom {
  readonly site: MaasSite;
  readonly client: Pick<MaasClient, "machines" | "allocate" | "deploy" | "release">;
  readonly say: (line: string) => void;
  /** Asks a person. @default absent: nobody is there */
  readonly ask?: (question: string) => Promise<string>;
  readonly makeHostKey: () => HostKey;
  /** Writes one field of a host into the inventory. @param written the value, as YAML on one line */
  readonly write: (host: string, field: string, written: string) => void;
  /** `pulumi up`. @returns whether it succeeded */
  readonly converge: () => Promise<boolean>;
  readonly pause: (seconds: number) => Promise<void>;
}

const LOOK_SECONDS = 10;
/** An installation takes six minutes on small machines, and erasing a large disk much longer. */
const LOOKS = 360;

/** @returns whether everything asked for was done @throws UsageError */
export async function maas(order: Order, room: MaasRoom): Promise<boolean> {
  const known = chosen(order, room.site, await room.client.machines());
  switch (order.act) {
    case "roles":
      return writeRoles(known, order, room);
    case "deploy":
      return deploy(known.filter(hasNoSystem), room);
    case "reset":
      return reset(known, order, room);
  }
}

/** @throws UsageError if a host does not exist, or MaaS does not know it */
function chosen(
  { hosts: wanted }: Order,
  site: MaasSite,
  machines: readonly Machine[],
): readonly Known[] {
  const known = knownHosts(site, machines);
  const names = known.map(({ host }) => host.name);
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`MaaS knows no host ${unknown}; ${didYouMean(unknown, names)}`);
  return wanted.length === 0 ? known : known.filter(({ host }) => wanted.includes(host.name));
}

function writeRoles(known: readonly Known[], { stack }: Order, room: MaasRoom): boolean {
  const { site, say, write } = room;
  const machines = known.map(({ machine }) => machine);
  let done = true;
  const hosts = known.map(({ host, machine }) => {
    const roles = rolesOf(site, machine);
    if (roles === undefined || roles.join() === host.roles.join()) return host;
    try {
      write(host.name, "roles", `[${roles.join(", ")}]`);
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

/** All at once. A machine that fails is named, and keeps nobody from the others. */
async function deploy(known: readonly Known[], room: MaasRoom): Promise<boolean> {
  if (known.length === 0) room.say("All machines that MaaS knows have a system.");
  return forEach(known, room, async ({ host, machine }) => {
    await makeDeployable(machine, room);
    const { pinned, userData } = room.makeHostKey();
    // First: MaaS installs it even if its answer is lost, and nobody would know the key then.
    room.write(host.name, "hostKey", pinned);
    await room.client.deploy(machine.system_id, room.site.maas.ubuntu, userData);
    room.say(`${host.name}: MaaS installs Ubuntu's ${room.site.maas.ubuntu}`);
    await becomes("Deployed", machine, room);
    return "is installed";
  });
}

/** @throws Error for one that MaaS would refuse: it may still have a system, whose host key has to stay in the inventory */
async function makeDeployable(machine: Machine, room: MaasRoom): Promise<void> {
  const { system_id: id, status_name: status } = machine;
  if (["Ready", "Allocated"].includes(status)) return;
  if (status !== "Failed deployment")
    throw new Error(`is ${status} in MaaS; run this again when it is Ready there`);
  await room.client.release(id, "keep");
  await becomes("Ready", machine, room);
}

/** Releases only what the inventory allows to erase. */
async function reset(known: readonly Known[], order: Order, room: MaasRoom): Promise<boolean> {
  const { site, say, ask } = room;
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
  if (!order.yes && (ask === undefined || (await ask("Do it? [yes, no] ")).trim() !== "yes")) {
    say(`Nothing was changed.${ask ? "" : " There is nobody to ask; add --yes."}`);
    return false;
  }
  const released: Known[] = [];
  const all = await forEach(known, room, async ({ host, machine }) => {
    // One that was released by hand still has its data, and only a release erases them.
    if (machine.status_name === "Ready") await room.client.allocate(machine.system_id);
    await room.client.release(machine.system_id, "erase");
    released.push({ host, machine: await becomes("Ready", machine, room) });
    return "is released";
  });
  const installed = await deploy(released, room);
  if (all && installed) return room.converge();
  say("Not all machines are back, so `pulumi up` was not run.");
  return false;
}

async function forEach(
  known: readonly Known[],
  { say }: MaasRoom,
  act: (known: Known) => Promise<string>,
): Promise<boolean> {
  const done = known.map(async (one) => {
    try {
      say(`${one.host.name}: ${await act(one)}`);
      return true;
    } catch (error) {
      say(`${one.host.name}: ${(error as Error).message}`);
      return false;
    }
  });
  return (await Promise.all(done)).every(Boolean);
}

/** @throws Error if MaaS gives it up, or has not done it within an hour */
async function becomes(
  wanted: string,
  { system_id: id }: Machine,
  { client, pause }: MaasRoom,
): Promise<Machine> {
  let status = "";
  for (let look = 0; look < LOOKS; look += 1) {
    const found = (await client.machines()).find(({ system_id }) => system_id === id);
    status = found?.status_name ?? "gone";
    if (found?.status_name === wanted) return found;
    if (/fail|broken|gone/i.test(status)) break;
    await pause(LOOK_SECONDS);
  }
  throw new Error(`is ${status} in MaaS; look at its events there`);
}
