import type { HostAccess } from "../../../../provider/access";
import type { Session } from "../../../../provider/kind";
import { pauseFault } from "../../live/etcd/etcd";
import { settled } from "../../live/inputs";
import { dropLostMembers } from "../../live/etcd/lost-members";
import { endedOn } from "../../live/node/node-read";
import { poll } from "../../../../provider/poll";
import { liveControlPlane, lookAt } from "./reading";
import { rejoinEtcd } from "./rejoining";
import type { ControlPlaneInputs } from "./resource";

const seconds = 240;
/** How long a restart, of this control plane or another, may take before it counts as a standstill. */
const restartSeconds = 45;

/**
 * Holds the next control plane back until this one is healthy: its etcd member votes and its API server is ready. Two
 * changing at once could cost the quorum.
 * @throws Error with what was missing at the end
 */
export async function gate(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  await waiting(session, inputs, async () => false);
}

/**
 * The same after a repair, except that a standstill ends the wait: if etcd lacks its quorum because of the other
 * members, this one becomes healthy only after they are repaired, and they wait for this one. If etcd exited because of
 * its data, and all else is in place, it rejoins as a new member.
 * @returns false at a standstill
 */
export function mended(session: Session, inputs: ControlPlaneInputs): Promise<boolean> {
  const begin = Date.now();
  return waiting(session, inputs, async () => {
    if (Date.now() - begin < restartSeconds * 1000) return false;
    if (await isOutage(session, inputs)) return true;
    await rejoinEtcd(session, inputs);
    return false;
  });
}

/** @param enough called while it is not healthy: whether to stop waiting */
async function waiting(
  session: Session,
  inputs: ControlPlaneInputs,
  enough: () => Promise<boolean>,
): Promise<boolean> {
  let lack = "";
  const carries = await poll(session, seconds, async () => {
    const answer = await lookAt(session, inputs);
    lack =
      endedOn(inputs.node, answer) ?? liveControlPlane(inputs, answer)?.membership ?? "not joined";
    if (lack === settled.membership) return true;
    if (await enough()) return false;
    session.progress(`waiting: ${lack}`);
    return undefined;
  });
  if (carries === undefined)
    throw new Error(`${inputs.node}: timed out after ${seconds} s: ${lack}`);
  return carries;
}

/** An etcd without a leader answers no client, but it already listens for its peers. */
const etcdRuns = { text: `if ss -Hltn 'sport = :2380' | grep -q .; then fact runs yes; fi` };

/** Whether this host's etcd runs, but too few of the others for a quorum. */
export async function isOutage(
  session: Session,
  { access, peers }: ControlPlaneInputs,
): Promise<boolean> {
  const runs = async (host: HostAccess) =>
    host.offline !== true &&
    (await session.probe(host, etcdRuns).catch(() => undefined))?.facts["runs"] !== undefined;
  const [own, ...others] = await Promise.all([access, ...peers].map(runs));
  const quorum = Math.floor((others.length + 1) / 2) + 1;
  return own === true && others.filter((one) => one).length + 1 < quorum;
}

/**
 * To be called before this control plane stops for a moment. If its etcd does not answer, nothing is lost.
 * @throws Error if etcd would lose its quorum
 */
export async function mayPause(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  if (!(await lookAt(session, inputs)).facts["etcd"]) return;
  const fault = pauseFault(await dropLostMembers(session, inputs.access, inputs), inputs.node);
  if (fault !== undefined) throw new Error(`${inputs.node} cannot be restarted now: ${fault}`);
}
