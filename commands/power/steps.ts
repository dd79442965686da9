import {
  POLL_SECONDS,
  MAX_POLLS,
  type SwitchedHost,
  settle,
  shutDown,
  switchOn,
} from "../../components/power/switch";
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
  /** Moves the pods of a node to others, or lets it have pods again. */
  readonly drain: (host: Host, away: boolean) => Promise<void>;
  /** Makes Ceph leave all data where they are, or no longer. */
  readonly holdData: (hold: boolean) => Promise<void>;
  /** What shows that the site works: "http://192.168.1.10/". */
  readonly front: string;
  /** Whether that answers now. */
  readonly isServed: () => Promise<boolean>;
  readonly pause: (seconds: number) => Promise<void>;
}

/** Does one step. @returns whether all of it was done; what was not is named */
export async function perform(step: Step, context: PowerContext): Promise<boolean> {
  switch (step.act) {
    case "shut down":
      await forEach(step.hosts, context, (host) => settle(machineOf(host, context)));
      return forEach(step.hosts, context, (host) => shutDown(machineOf(host, context)));
    case "unmount disks of":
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
    case "await page":
      return attempt(context.front, context, async () => {
        for (let look = 0; look < MAX_POLLS; look += 1) {
          if (await context.isServed()) return "answers";
          await context.pause(POLL_SECONDS);
        }
        throw new Error("does not answer yet; `pulumi preview` says why");
      });
  }
}

/** All at once. A host that fails is named, and keeps nobody from the others. */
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
    const said = await act();
    if (said !== undefined) say(`${name}: ${said}`);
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
