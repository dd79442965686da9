import { setTimeout as sleep } from "node:timers/promises";
import { knownPassword } from "#devices/passwords";
import { switchOf } from "#devices/switches";
import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { standingOf } from "#provider/ssh/standing";
import { downtimeRisks, noOtherControlPlane } from "../../site/health/downtime";
import { settle, shutDown, type SwitchedHost, switchOn } from "./switch";
import { changeNode } from "../../kubernetes/live/node/drain";
import { drainRefusals } from "../../kubernetes/live/pods/unkept";
import type { MachineInputs } from "../../host/kinds/machine/resource";

type Inputs = Pick<MachineInputs, "access" | "switching">;

/** How to connect to a host that is declared stopped, as long as it is on. */
export function awake(access: HostAccess): HostAccess {
  return { ...access, offline: false, stopped: false };
}

/** Whether a host that is declared stopped is off. */
export async function powerOf({ access }: Inputs): Promise<"on" | "off"> {
  return (await standingOf(awake(access))) === "silent" ? "off" : "on";
}

/** Why the host may not be stopped now. It has to be drained, which takes another control plane. */
export async function stopFaults(
  reader: Reader,
  { access, switching }: Inputs,
  isOn: boolean,
): Promise<string[]> {
  const { host } = access;
  const { controlPlanes, acceptedLosses = [] } = switching;
  if (controlPlanes && except(host, controlPlanes).length === 0) return [noOtherControlPlane];
  const risks = await downtimeRisks(reader, [host], switching);
  if (risks.length > 0 || !isOn || controlPlanes === undefined) return risks;
  return drainRefusals(reader, [awake(access)], acceptedLosses);
}

/** Drains the host, shuts it down, and cuts its power. */
export async function stop(session: Session, inputs: Inputs): Promise<void> {
  const { host } = inputs.access;
  const others = except(host, inputs.switching.controlPlanes ?? []);
  const machine = machineOf(session, inputs);
  if (others.length > 0) await changeNode(session, others, "drain", host);
  session.progress("shutting down");
  await settle(machine);
  session.progress(await naming(host, () => shutDown(machine)));
  // If it stayed cordoned, it would get no pods after its next boot.
  if (others.length > 0) await changeNode(session, others, "release", host);
}

/** Switches the host on, and waits until it accepts an SSH login. */
export async function start(session: Session, inputs: Inputs): Promise<void> {
  session.progress("starting");
  await naming(inputs.access.host, () => switchOn(machineOf(session, inputs)));
}

function machineOf(session: Session, { access, switching }: Inputs): SwitchedHost {
  const { outlet, password } = switching;
  const there = awake(access);
  return {
    access: there,
    session,
    found: switchOf(outlet, (kind) => knownPassword(kind, password)),
    standing: () => standingOf(there),
    askByHand: () => session.progress(`switch ${there.host} on by hand now`),
    pause: (seconds) => sleep(seconds * 1000, undefined, { signal: session.signal }),
  };
}

function except(host: string, all: readonly HostAccess[]): readonly HostAccess[] {
  return all.filter((access) => access.host !== host);
}

async function naming<T>(host: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw new Error(`${host} ${(error as Error).message}`, { cause: error });
  }
}
