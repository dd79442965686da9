import { stringify } from "yaml";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { sshConfigOf } from "../../provider/ssh/config";
import { UsageError } from "../command-line";
import type { Machine } from "../init/arguments";
import { agreed, type CommandContext } from "../run";
import { withSession } from "../site";
import { whoAnswers } from "../trust/handshake";
import { upCommand } from "../up/command";
import { lockedSite } from "../up/lock";
import { newEntry } from "./entries";
import { dataOf, prepareMachines, siteWith, writeEntries } from "./machines";

export interface AddArgs {
  readonly stack: string;
  readonly machine: Machine;
  readonly yes: boolean;
}

/**
 * Prepares a machine, writes it into the inventory, and runs `up`.
 * @throws UsageError, InventoryError
 */
export async function addHost(
  { stack, machine, yes }: AddArgs,
  context: CommandContext,
): Promise<boolean> {
  const { env, say } = context;
  const up = () =>
    upCommand.work({ stack, options: yes ? ["--yes"] : [], releases: [], summary: true }, context);
  const { hosts, kubernetes } = await lockedSite(stack, context);
  const { hostname, port } = await sshConfigOf(machine.address, [], env);
  const atAddress = hosts.find((host) => accessOf(host).address === hostname && host.port === port);
  if (
    atAddress &&
    (await withSession(env, (_, pool) => whoAnswers(accessOf(atAddress), pool))) === "itself"
  ) {
    say(`${atAddress.name} is in the inventory already.`);
    return up();
  }
  const taken = atAddress ?? hosts.find(({ name }) => name === machine.name);
  if (taken !== undefined)
    throw new UsageError(
      `${taken.name} has this ${atAddress ? "address" : "name"} already. If the machine is to take its place, run ` +
        `\`${command("host", `replace ${taken.name} ${machine.user ?? taken.user}@${machine.address}`)}\``,
    );
  const roles = machine.roles.length === 0 && kubernetes ? ["worker"] : machine.roles;
  const [prepared] =
    (await prepareMachines([{ ...machine, roles }], hosts, { stack, yes }, context)) ?? [];
  if (prepared === undefined) return false;
  const entries = { [prepared.name]: newEntry(prepared, dataOf(stack, context)) };
  say(`\n${stringify({ hosts: entries }, { lineWidth: 0 })}`);
  siteWith(entries, stack, context);
  if (!yes && !(await agreed(context, "add this to the inventory"))) return false;
  writeEntries(entries, stack, context);
  return up();
}
