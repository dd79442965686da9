/** Makes the machines of an inventory that exists ready for its first run. */
import type { Edit } from "../../inventory/edit";
import { rootAdvice } from "../../provider/ssh/errors";
import type { Pool } from "../../provider/ssh/pool";
import { sshConfigOf } from "../../provider/ssh/config";
import type { HostAccess } from "../../provider/access";
import { UsageError } from "../command-line";
import { editInventory } from "../edit-inventory";
import type { CommandContext } from "../run";
import { withSession } from "../site";
import { ownTextsOf } from "../stack-site";
import { fetchHostKey } from "../trust/handshake";
import { accessTo, inWaves, type Subject, subjectsOf } from "../trust/subjects";
import { accept } from "../trust/trust";
import { confirmedHostKey } from "./host-key";
import { inspectAt, type Inspected, refuseForeign } from "./inspect";
import { prepare } from "./prepare";
import { survey } from "./survey";

interface Inventory {
  readonly stack: string;
  readonly subjects: ReadonlyMap<string, Subject>;
  /** The host keys that are pinned or confirmed so far, by host. */
  readonly keys: Map<string, string>;
}

/**
 * Prepares each host that is not offline or stopped, and pins its key. A jump host is ready before
 * those behind it are contacted.
 * @returns false if the user does not agree to the changes
 * @throws InventoryError, Error
 */
export async function prepareInventory(
  stack: string,
  yes: boolean,
  context: CommandContext,
): Promise<boolean> {
  const texts = ownTextsOf(stack, context);
  const subjects = subjectsOf(texts.inventory, texts.readIncluded);
  const keys = new Map<string, string>();
  for (const { name, pinned } of subjects.values()) if (pinned) keys.set(name, pinned);
  const present = [...subjects.values()].filter(({ offline }) => !offline).map(({ name }) => name);
  for (const wave of inWaves(subjects, present))
    if (!(await prepareHosts(wave, { stack, subjects, keys }, yes, context))) return false;
  return true;
}

async function prepareHosts(
  hosts: readonly Subject[],
  inventory: Inventory,
  yes: boolean,
  context: CommandContext,
): Promise<boolean> {
  const { stack, keys } = inventory;
  const inspected: Inspected[] = [];
  const isPrepared = await withSession(context.env, async (_, pool) => {
    for (const host of hosts) inspected.push(await inspectHost(host, inventory, pool, context));
    await refuseForeign(stack, inspected, context);
    return prepare(inspected, yes, pool, context);
  }).finally(() => inspected.forEach(({ ssh }) => ssh.close()));
  if (!isPrepared) return false;

  const pins = hosts
    .filter(({ pinned }) => pinned === undefined)
    .map(({ name }): Edit => [["hosts", name, "hostKey"], keys.get(name)]);
  if (pins.length > 0) context.say(`Host keys are in ${editInventory(stack, pins, context)}.`);
  await withSession(context.env, (_, pool) =>
    Promise.all(inspected.map((machine) => survey(machine, pool, context))),
  );
  return true;
}

async function inspectHost(
  host: Subject,
  inventory: Inventory,
  pool: Pool,
  context: CommandContext,
): Promise<Inspected> {
  const { name, address, user } = host;
  context.say(`Inspecting ${name} (${address}).`);
  const route = accessTo(host, inventory.subjects, inventory.keys);
  if (typeof route === "string")
    throw new UsageError(
      `${name} is reached through ${route}, which is offline or stopped; declare both the same`,
    );
  const hostKey = await hostKeyOf(host, route, inventory, pool, context);
  inventory.keys.set(name, hostKey);
  const machine = { name, address, user, roles: [], disks: [] };
  return inspectAt(machine, { ...route, hostKey }, [], pool, context).catch((error: Error) => {
    if (user !== "root" || !error.message.includes("the login has failed")) throw error;
    throw new UsageError(`${error.message}; ${rootAdvice(name, inventory.stack)}`);
  });
}

/** @throws UsageError if it is not the pinned one, or nobody confirms a new one */
async function hostKeyOf(
  host: Subject,
  route: HostAccess,
  { stack, keys }: Inventory,
  pool: Pool,
  context: CommandContext,
): Promise<string> {
  if (host.pinned === undefined) {
    const config = await sshConfigOf(host.address, ["-p", String(host.port)], context.env);
    return confirmedHostKey(route, config, keys, pool, context);
  }
  const key = await fetchHostKey(route, pool);
  if (await accept(host, key, keys, { stack, replace: [], fingerprints: new Map() }, context))
    return key;
  throw new UsageError(`${host.name}: its host key is not trusted`);
}
