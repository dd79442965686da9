import { setTimeout as sleep } from "node:timers/promises";
import { holdCommands } from "../../components/addons/power/ceph-flags";
import { refuseUnkeptOnHosts } from "../../components/data/recovery/unkept";
import { changeNode } from "../../components/kubernetes/live/node/drain";
import { checkHealth } from "../../components/site/health/check";
import { downtimeRisks, peersOf } from "../../components/site/health/downtime";
import { ceph, until } from "../../components/storage/live/commands";
import { switchOf } from "../../devices/switches";
import { withRole } from "../../inventory/site";
import { command, didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { standingOf } from "../../provider/ssh/standing";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import { passwordsOf } from "../device-passwords";
import type { Command } from "../run";
import { onSite, type SiteContext } from "../site";
import { acts, power, type PowerArgs } from "./power";

const usage = `${command("power", "off|on|status|cycle [HOST...] [--stack STACK] [--yes]")}

Switches the named hosts, or all hosts of the site, off and on in the right order. It shows its steps and asks first,
and warns if etcd or Ceph cannot spare a named host. An interrupted run can be repeated.

  status   show which hosts are on
  off      shut the hosts down, and then cut their power
  on       switch the hosts on, and wait until they and the site's web apps answer
  cycle    cut the power of hosts that hang, without a shutdown, and switch it on again

  --yes    do not ask, even after a warning; for scripts`;

/** @throws UsageError */
export function parsePower(line: readonly string[]): PowerArgs {
  const { stack, values, positionals } = parseStackLine(line, yesOption);
  const { yes = false } = values;
  const [verb = "", ...hosts] = positionals;
  const act = acts.find((act) => act === verb);
  if (act === undefined)
    throw new UsageError(
      verb === ""
        ? `write one of ${acts.join(", ")}`
        : `${verb} is unknown; ${didYouMean(verb, acts)}`,
    );
  if (act === "cycle" && hosts.length === 0)
    throw new UsageError("cycle is for hosts that hang; name them");
  return { act, stack, hosts, yes };
}

const onlyReads = ({ act }: PowerArgs) => act === "status";

export const powerCommand: Command<PowerArgs> = {
  usage,
  parse: parsePower,
  work: onSite((args, context) => {
    const passwords = passwordsOf(args.stack, context);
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
      checkHealth: () => checkHealth(args.stack, context.site, context.env),
      refuseUnkept: (hosts) => refuseUnkeptOnHosts(hosts, context),
      downtimeRisks: (hosts) =>
        downtimeRisks(
          context.session,
          hosts.map(({ name }) => name),
          peersOf(context.site, hosts),
        ),
      pause: (seconds) => sleep(seconds * 1000),
    });
  }, onlyReads),
};

/** Monitors need a while after their hosts have started. */
const TIMEOUT_SECONDS = 600;

/**
 * Makes Ceph leave all data where they are, or no longer. `pulumi up` takes the flags away as well.
 */
export async function holdData(hold: boolean, { site, session }: SiteContext): Promise<void> {
  const members = withRole(site, "storage").map(accessOf);
  if (!hold) await until(session, members, TIMEOUT_SECONDS, () => undefined);
  await ceph(session, members, holdCommands(hold));
}
