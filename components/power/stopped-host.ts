import { setTimeout as sleep } from "node:timers/promises";
import { knownPassword } from "../../devices/passwords";
import { switchOf } from "../../devices/switches";
import type { HostAccess } from "../../provider/access";
import type { Reader, Session } from "../../provider/kind";
import { standingOf } from "../../provider/ssh/standing";
import { pauseFault } from "../kubernetes/live/etcd/etcd";
import { etcdMembers } from "../kubernetes/live/membership/leaving";
import { standings } from "../kubernetes/live/membership/members";
import { missingCopies } from "../storage/live/health-gate";
import { lookOrSilence } from "../storage/live/look";
import { settle, shutDown, type SwitchedHost, switchOn, changeNode } from "./switch";
import type { MachineInputs } from "../host/kinds/machine/resource";

type Inputs = Pick<MachineInputs, "access" | "switching">;

/** How to connect to a host that is declared stopped, as long as it is on. */
export function awake(access: HostAccess): HostAccess {
  return { ...access, offline: false, stopped: false };
}

/** Whether a host that is declared stopped is off. */
export async function powerOf({ access }: Inputs): Promise<"on" | "off"> {
  return (await standingOf(awake(access))) === "silent" ? "off" : "on";
}

/** Why the others cannot do without the host now. */
export async function stopFaults(
  reader: Reader,
  { access, switching: { controlPlanes, storage } }: Inputs,
): Promise<string[]> {
  return [
    ...(controlPlanes === undefined ? [] : await clusterFaults(reader, access, controlPlanes)),
    ...(storage === undefined ? [] : await storageFaults(reader, storage)),
  ];
}

async function clusterFaults(
  reader: Reader,
  { host }: HostAccess,
  controlPlanes: readonly HostAccess[],
): Promise<string[]> {
  const { found } = await standings(reader, except(host, controlPlanes));
  const through = found.find(({ member, ready }) => member && ready);
  if (through === undefined) return ["no other control plane is ready to move its pods"];
  const fault = pauseFault(await etcdMembers(reader, through.access), host);
  return fault === undefined ? [] : [fault];
}

async function storageFaults(reader: Reader, others: readonly HostAccess[]): Promise<string[]> {
  const seen = await lookOrSilence(reader, others);
  if (seen === undefined) return [];
  const fault = "facts" in seen ? missingCopies(seen.facts) : seen.message;
  return fault === undefined ? [] : [fault];
}

/** Moves its pods to others, shuts it down, and cuts its power. */
export async function stop(session: Session, inputs: Inputs): Promise<void> {
  const { host } = inputs.access;
  const others = except(host, inputs.switching.controlPlanes ?? []);
  const machine = machineOf(session, inputs);
  if (others.length > 0) await changeNode(session, others, "drain", host);
  session.progress("shutting down");
  await settle(machine);
  session.progress(await naming(host, () => shutDown(machine)));
  // Left cordoned, it would get no pods when it is back.
  if (others.length > 0) await changeNode(session, others, "release", host);
}

/** Gives it power, and waits until it lets us in. */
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
