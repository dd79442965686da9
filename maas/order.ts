import { command, missingStack } from "../inventory/command";
import { didYouMean } from "../inventory/suggest";
import { commandLine } from "../power/order";
import { UsageError } from "../restore/order";

const acts = ["deploy", "reset"] as const;

/** What the command line asks for. */
export interface Order {
  /** "roles": what the tags say is written into the inventory. */
  readonly act: "roles" | (typeof acts)[number];
  readonly stack: string;
  /** Names of hosts. Empty: all that MaaS knows. */
  readonly hosts: readonly string[];
  /** Nobody is asked. */
  readonly yes: boolean;
}

export const usage = `${command("maas", "[deploy|reset [HOST...]] --stack STACK [--yes]")}

Writes the roles that the tags of MaaS give to machines into the stack's inventory.

  deploy   installs Ubuntu on the machines that have none, with SSH host keys that it writes into the inventory
  reset    releases machines, which erases them, installs them anew, and runs \`pulumi up\`

  --yes    do not ask; for scripts`;

/** @param args words after the program's name; @throws UsageError */
export function parseOrder(args: readonly string[]): Order {
  const { values, positionals } = commandLine(args);
  const { stack, yes = false } = values;
  const [word, ...hosts] = positionals;
  const act = word === undefined ? "roles" : acts.find((one) => one === word);
  if (act === undefined) throw new UsageError(`${word} is unknown; ${didYouMean(word!, acts)}`);
  if (stack === undefined) throw new UsageError(missingStack());
  return { act, stack, hosts, yes };
}
