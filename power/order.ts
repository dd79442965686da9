import { parseArgs } from "node:util";
import { command, missingStack } from "../inventory/command";
import { didYouMean } from "../inventory/suggest";
import { UsageError } from "../restore/order";

const acts = ["off", "on", "status", "cycle"] as const;

/** What the command line asks for. */
export interface Order {
  readonly act: (typeof acts)[number];
  readonly stack: string;
  /** Names of hosts. Empty: all of them. */
  readonly hosts: readonly string[];
  /** Nobody is asked. */
  readonly yes: boolean;
}

export const usage = `${command("power", "off|on|status|cycle [HOST...] --stack STACK [--yes]")}

Switches hosts off and on in the right order: those that are named, or the whole site. Before it changes anything, it says
what it will do, and asks. A run that was interrupted can be repeated.

  status   says which hosts are on
  off      shuts them down, and then cuts their power
  on       gives them power, and waits until they, and the site, answer
  cycle    cuts the power of hosts that hang at once, and gives it back

  --yes    do not ask; for scripts`;

/** @param args words after the program's name; @throws UsageError */
export function parseOrder(args: readonly string[]): Order {
  const { values, positionals } = commandLine(args);
  const { stack, yes = false } = values;
  const [word = "", ...hosts] = positionals;
  const act = acts.find((one) => one === word);
  if (act === undefined)
    throw new UsageError(word === "" ? usage : `${word} is unknown; ${didYouMean(word, acts)}`);
  if (stack === undefined) throw new UsageError(missingStack());
  if (act === "cycle" && hosts.length === 0)
    throw new UsageError("cycle is for hosts that hang; name them");
  return { act, stack, hosts, yes };
}

/** Words and options of a command about a stack's hosts. @throws UsageError */
export function commandLine(args: readonly string[]) {
  const options = { stack: { type: "string" }, yes: { type: "boolean" } } as const;
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
