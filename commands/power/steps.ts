import {
  MAX_POLLS,
  POLL_SECONDS,
  settle,
  shutDown,
  type SwitchedHost,
  switchOn,
} from "../../components/addons/power/switch";
import { type HealthProblem, isBlocking, textsOf } from "../../components/site/health/check";
import type { Switch } from "../../devices/switches";
import type { Host } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { Standing } from "../../provider/ssh/standing";
import type { SiteContext } from "../site";
import type { Step } from "./plan";

/** What switches and watches the hosts. */
export interface PowerContext extends SiteContext {
  /** What switches a host; undefined if nothing does. */
  readonly switchOf: (host: Host) => Switch | undefined;
  readonly standingOf: (host: Host) => Promise<Standing>;
  /** Drains or uncordons a node. */
  readonly drain: (host: Host, away: boolean) => Promise<void>;
  /** Makes Ceph leave all data where they are, or no longer. */
  readonly holdData: (hold: boolean) => Promise<void>;
  readonly checkHealth: () => Promise<readonly HealthProblem[]>;
  /** The reasons why these hosts should not go down now. */
  /** @throws UsageError if their pods have data outside their volumes */
  readonly refuseUnkept: (hosts: readonly Host[]) => Promise<void>;
  readonly downtimeRisks: (hosts: readonly Host[]) => Promise<string[]>;
  readonly pause: (seconds: number) => Promise<void>;
}

/** Does one step. @returns whether all of it was done; what was not is named */
export async function perform(step: Step, context: PowerContext): Promise<boolean> {
  switch (step.act) {
    case "shut down":
      await forEach(step.hosts, context, (host) => settle(machineOf(host, context)));
      return forEach(step.hosts, context, (host) => shutDown(machineOf(host, context)));
    case "settle":
      return forEach(step.hosts, context, (host) => settle(machineOf(host, context)));
    case "switch on":
      return forEach(step.hosts, context, (host) => switchOn(machineOf(host, context)));
    case "drain":
    case "admit pods to":
      return forEach(step.hosts, context, async (host) => {
        await context.drain(host, step.act === "drain");
        return undefined;
      });
    case "hold data":
    case "release data":
      return attempt("Ceph", context, async () => {
        await context.holdData(step.act === "hold data");
        return step.act === "hold data" ? "leaves all data where they are" : "is as usual";
      });
    case "await site":
      return attempt("site", context, () => awaitSite(context));
  }
}

/** Ceph may go on recovering for hours, and the owner's own services are not waited for. */
const isAwaited = (problem: HealthProblem) =>
  problem.topic === "pages" || (problem.topic === "cluster" && isBlocking(problem));

/**
 * One answer does not show that a web app is back: its Service may still lead to other pods that
 * are starting. A pod that never becomes ready is no failure of this command, so it is waited for
 * only this long.
 */
const STARTING_POLLS = 20;

async function awaitSite({ checkHealth, pause }: PowerContext): Promise<string> {
  let startingPolls = 0;
  for (let poll = 1; ; poll += 1) {
    const all = await checkHealth();
    const awaited = textsOf(all.filter(isAwaited));
    const starting = textsOf(all.filter(({ severity }) => severity === "starting"));
    if (awaited.length > 0) {
      if (poll >= MAX_POLLS)
        throw new Error(`not ready yet: ${awaited.join("; ")}. \`npx croft status\` says more.`);
    } else if (starting.length === 0 || ++startingPolls > STARTING_POLLS) {
      return ["the cluster and all web apps answer", ...starting].join("; ");
    }
    await pause(POLL_SECONDS);
  }
}

/** All at once. A host that fails is named, and does not stop the others. */
export async function forEach(
  hosts: readonly Host[],
  context: PowerContext,
  act: (host: Host) => Promise<string | undefined>,
): Promise<boolean> {
  const done = await Promise.all(hosts.map((host) => attempt(host.name, context, () => act(host))));
  return done.every(Boolean);
}

async function attempt(
  name: string,
  { say }: PowerContext,
  act: () => Promise<string | undefined>,
): Promise<boolean> {
  try {
    const message = await act();
    if (message !== undefined) say(`${name}: ${message}`);
    return true;
  } catch (error) {
    say(`${name}: ${(error as Error).message}`);
    return false;
  }
}

/** A host as it is switched in this run. */
export function machineOf(host: Host, context: PowerContext): SwitchedHost {
  return {
    access: accessOf(host),
    session: context.session,
    found: context.switchOf(host),
    standing: () => context.standingOf(host),
    askByHand: () => context.say(`${host.name}: switch it on by hand now`),
    pause: context.pause,
  };
}
