import { cycle, CYCLE_SECONDS } from "../../components/addons/power/switch";
import { interruptionsOf } from "../../components/site/health/duties";
import { listNames } from "../../components/common/units";
import { pauseFile } from "../../components/storage/fencing/places";
import { fencingHosts } from "../../components/storage/fencing/plan";
import type { Host, Site } from "../../inventory/site";
import { didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import type { Standing } from "../../provider/ssh/standing";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import { planOff, planOn, type Step } from "./plan";
import { forEach, machineOf, perform, type PowerContext } from "./steps";

export const acts = ["off", "on", "status", "cycle"] as const;

/** What the command line asks for. */
export interface PowerArgs {
  readonly act: (typeof acts)[number];
  readonly stack: string;
  /** Names of hosts. Empty: all of them. */
  readonly hosts: readonly string[];
  /** Nobody is asked. */
  readonly yes: boolean;
}

/**
 * Shows or changes which hosts are on.
 * @returns whether everything asked for was done
 * @throws UsageError
 */
export async function power(args: PowerArgs, context: PowerContext): Promise<boolean> {
  const hosts = chosen(args, context.site);
  switch (args.act) {
    case "status":
      return forEach(hosts, context, (host) => stateOf(host, context));
    case "cycle":
      return cycleAll(hosts, args, context);
    default:
      return switchAll(args.act, hosts, args, context);
  }
}

/**
 * Those that are named, or the entire site: what is not at home stays on, and what is declared
 * offline stays off.
 * @throws UsageError if there is no such host
 */
function chosen({ act, hosts: wanted }: PowerArgs, { hosts }: Site): readonly Host[] {
  const names = hosts.map(({ name }) => name);
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`there is no host ${unknown}; ${didYouMean(unknown, names)}`);
  const isMeant = ({ name, facing, state }: Host) => {
    if (wanted.length > 0) return wanted.includes(name);
    return act === "off" ? facing === "home" : act === "status" || state === "present";
  };
  // Otherwise, nothing would connect to one that is declared offline.
  return hosts.filter(isMeant).map((host) => ({ ...host, state: "present" }));
}

const standings: Readonly<Record<Standing, string>> = {
  up: "on",
  busy: "starting or shutting down",
  silent: "does not answer",
};

async function stateOf(host: Host, context: PowerContext): Promise<string> {
  const standing = standings[await context.standingOf(host)];
  const state = await context.switchOf(host)?.state?.();
  return state === undefined ? standing : `${standing}, power ${state}`;
}

async function cycleAll(
  hosts: readonly Host[],
  { yes }: PowerArgs,
  context: PowerContext,
): Promise<boolean> {
  const fixed = hosts.filter((host) => context.switchOf(host)?.off === undefined);
  if (fixed.length > 0)
    throw new UsageError(
      `nothing can cut the power of ${listNames(fixed)}; \`power\` in the inventory could`,
    );
  context.say(`${listNames(hosts)}: without power for ${CYCLE_SECONDS} seconds, at once.`);
  context.say("  What is not on the disks yet is lost.");
  if (!yes && !(await agreed(context, "do it"))) return false;
  await pauseFailover(hosts, context);
  return forEach(hosts, context, (host) => cycle(machineOf(host, context)));
}

/** `power off` needs none of this: it drains the hosts, or sets Ceph's flags. */
async function pauseFailover(
  cycled: readonly Host[],
  { site, session }: PowerContext,
): Promise<void> {
  if (site.storage?.failover === undefined) return;
  const others = fencingHosts(site).filter(
    ({ name }) => !cycled.some((host) => host.name === name),
  );
  // A control plane that does not answer must not keep the owner from resetting a host.
  await Promise.allSettled(
    others.map((host) => session.run(accessOf(host), { text: `touch ${pauseFile}` })),
  );
}

async function switchAll(
  act: "on" | "off",
  hosts: readonly Host[],
  { hosts: wanted, yes }: PowerArgs,
  context: PowerContext,
): Promise<boolean> {
  const { site, say } = context;
  const standing = new Map<string, Standing>();
  const known = await forEach(hosts, context, async (host) => {
    standing.set(host.name, await context.standingOf(host));
    return undefined;
  });
  const entireSite = wanted.length === 0;
  const isOn = ({ name }: Host) => standing.get(name) !== "silent";
  // Another machine that answers in place of a host is none of ours.
  const ours = hosts.filter(({ name }) => standing.has(name));
  const steps =
    act === "off"
      ? planOff(site, ours.filter(isOn), entireSite)
      : planOn(site, ours, { isOn, entireSite });
  if (act === "off") await context.refuseUnkept(ours.filter(isOn));
  const silent = ours.filter((host) => !isOn(host));
  if (act === "off" && silent.length > 0)
    say(`${listNames(silent)}: no answer, so nothing is done there.`);
  steps.forEach((step, n) => say(`${n + 1}. ${sentence(step)}`));
  const manual = steps
    .flatMap((step) => (step.act === "shut down" || step.act === "switch on" ? step.hosts : []))
    .filter((host) => context.switchOf(host) === undefined);
  if (manual.length > 0)
    say(
      `You have to switch on ${listNames(manual)} by hand, since the inventory has no \`power\` for that.`,
    );
  if (steps.length === 0) return known;
  if (act === "off" && !entireSite) await warnOfDowntime(ours.filter(isOn), context);
  if (!yes && !(await agreed(context, "do it"))) return false;
  let done = known;
  for (const step of steps) {
    const went = await perform(step, context);
    done &&= went;
    if (step.act !== "drain" || went) continue;
    say("Nothing is shut down, since the drain has failed. `power on` uncordons the hosts.");
    return false;
  }
  return done;
}

async function warnOfDowntime(
  hosts: readonly Host[],
  { site, say, downtimeRisks }: PowerContext,
): Promise<void> {
  for (const host of hosts)
    for (const text of interruptionsOf(site, host)) say(`! While ${host.name} is off, ${text}.`);
  const risks = await downtimeRisks(hosts).catch(({ message }: Error) => [
    `the check has failed: ${message}`,
  ]);
  for (const risk of risks) say(`! ${listNames(hosts)} should not go down now: ${risk}.`);
}

function sentence(step: Step): string {
  switch (step.act) {
    case "settle":
      return `stop the containers and unmount the shared storage of ${listNames(step.hosts)}`;
    case "shut down":
    case "switch on":
    case "drain":
    case "admit pods to":
      return `${step.act} ${listNames(step.hosts)}`;
    case "hold data":
      return "tell Ceph to leave all data where they are";
    case "release data":
      return "tell Ceph that its disks are back";
    case "await site":
      return "wait until the cluster and all web apps answer";
  }
}
