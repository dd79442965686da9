import { setTimeout as sleep } from "node:timers/promises";
import { changeNode } from "../../components/power/switch";
import { passwordsOf } from "../../devices/passwords";
import { switchOf } from "../../devices/switches";
import { withRole } from "../../inventory/site";
import { command, didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { standingOf } from "../../provider/ssh/standing";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { holdData } from "./ceph";
import { acts, power, type PowerArgs } from "./power";
import { frontOf, isServed } from "./served";

const usage = `${command("power", "off|on|status|cycle [HOST...] --stack STACK [--yes]")}

Switches hosts off and on in the right order: those that are named, or the whole site. Before it changes anything, it says
what it will do, and asks. A run that was interrupted can be repeated.

  status   says which hosts are on
  off      shuts them down, and then cuts their power
  on       gives them power, and waits until they, and the site, answer
  cycle    cuts the power of hosts that hang at once, and gives it back

  --yes    do not ask; for scripts`;

/** @throws UsageError */
export function parsePower(line: readonly string[]): PowerArgs {
  const { stack, values, positionals } = parseStackLine(line, yesOption);
  const { yes = false } = values;
  const [word = "", ...hosts] = positionals;
  const act = acts.find((one) => one === word);
  if (act === undefined)
    throw new UsageError(
      word === ""
        ? `write one of ${acts.join(", ")}`
        : `${word} is unknown; ${didYouMean(word, acts)}`,
    );
  if (act === "cycle" && hosts.length === 0)
    throw new UsageError("cycle is for hosts that hang; name them");
  return { act, stack, hosts, yes };
}

export const powerCommand: Command<PowerArgs> = {
  usage,
  parse: parsePower,
  work: onSite((args, context) => {
    const passwords = passwordsOf(args.stack);
    return power(args, {
      ...context,
      switchOf: (host) => switchOf(host.power, passwords),
      standingOf: (host) => standingOf(accessOf(host)),
      drain(host, away) {
        const { site, session } = context;
        const through = withRole(site, "control-plane").filter(
          ({ name }) => !away || name !== host.name,
        );
        const what = away ? "drain" : "admit";
        return changeNode(session, through.map(accessOf), what, host.name);
      },
      holdData: (hold) => holdData(hold, context),
      front: frontOf(context.site),
      isServed: () => isServed(context),
      pause: (seconds) => sleep(seconds * 1000),
    });
  }),
};
