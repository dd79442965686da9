import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { bracketed } from "#provider/text";
import { departureFault, pauseFault } from "../../live/etcd/etcd";
import { settled } from "../../live/inputs";
import { dropLostMembers } from "../../live/etcd/lost-members";
import { joinFile, joinFiles, joinLines, withToken } from "../../live/membership/joining";
import { etcdMembers } from "../../live/membership/leaving";
import { readyControlPlane } from "../../live/membership/members";
import { exitedOn } from "../../live/node/node-read";
import { poll } from "#provider/poll";
import { nodeConstants } from "../../live/shell";
import { liveControlPlane, probeControlPlane } from "./reading";
import type { ControlPlaneInputs } from "./resource";

const seconds = 240;
/** How long a restart, of this control plane or another, may take before it counts as an outage. */
const restartSeconds = 45;

/**
 * Holds the next control plane back until this one is healthy: its etcd member votes and its API
 * server is ready. Changing two at once could lose the quorum.
 * @throws Error on timeout, with the condition that was not met
 */
export async function gate(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  await waitUntilHealthy(session, inputs, async () => false);
}

/**
 * Like `gate`, but after a repair, when an outage also ends the wait: if etcd has no quorum because
 * of the other members, this one becomes healthy only after they are repaired, and their repair
 * waits for this one. If etcd exited because of its data, and everything else is in place, it
 * rejoins as a new member.
 * @returns false during an outage
 */
export function gateAfterRepair(session: Session, inputs: ControlPlaneInputs): Promise<boolean> {
  const begin = Date.now();
  return waitUntilHealthy(session, inputs, async () => {
    if (Date.now() - begin < restartSeconds * 1000) return false;
    if (await isOutage(session, inputs)) return true;
    await rejoinEtcd(session, inputs);
    return false;
  });
}

/**
 * @param shouldStop called while the control plane is unhealthy; returns whether to stop waiting
 */
async function waitUntilHealthy(
  session: Session,
  inputs: ControlPlaneInputs,
  shouldStop: () => Promise<boolean>,
): Promise<boolean> {
  let unmet = "";
  const healthy = await poll(session, seconds, async () => {
    const answer = await probeControlPlane(session, inputs);
    unmet =
      exitedOn(inputs.node, answer) ?? liveControlPlane(inputs, answer)?.membership ?? "not joined";
    if (unmet === settled.membership) return true;
    if (await shouldStop()) return false;
    session.progress(`waiting: ${unmet}`);
    return undefined;
  });
  if (healthy === undefined)
    throw new Error(`${inputs.node}: timed out after ${seconds} s: ${unmet}`);
  return healthy;
}

/** An etcd without a leader answers no client, but it already listens for its peers. */
const etcdRuns = { text: `if ss -Hltn 'sport = :2380' | grep -q .; then fact runs yes; fi` };

/**
 * Whether this host's etcd is running, but too few of the other members are running for a quorum.
 */
export async function isOutage(
  session: Session,
  { access, peers }: ControlPlaneInputs,
): Promise<boolean> {
  const runs = async (host: HostAccess) =>
    host.offline !== true &&
    (await session.probe(host, etcdRuns).catch(() => undefined))?.facts["runs"] !== undefined;
  const [own, ...others] = await Promise.all([access, ...peers].map(runs));
  const quorum = Math.floor((others.length + 1) / 2) + 1;
  return own === true && others.filter((isHealthy) => isHealthy).length + 1 < quorum;
}

/**
 * To be called before this control plane stops for a moment. If its etcd is down already, stopping
 * it does no harm.
 * @throws Error if etcd would lose its quorum
 */
export async function mayPause(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  if (!(await probeControlPlane(session, inputs)).facts["etcd"]) return;
  const fault = pauseFault(await dropLostMembers(session, inputs.access, inputs), inputs.node);
  if (fault !== undefined) throw new Error(`${inputs.node} cannot be restarted now: ${fault}`);
}

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  JOIN_FILE: joinFile,
  JOIN_FILES: joinFiles,
});
const READ_FATAL_ERROR = script("read_fatal_error");
const forget = { text: script("forget_member") };
const rejoin = { text: script("rejoin_etcd") };
const promote = { text: script("promote_learner") };

/**
 * Replaces the etcd member of this control plane if etcd exited because of its data and the others
 * have a quorum without it: they have every write that it ever acknowledged, and waiting would not
 * repair it. Promotes a learner that such a run has left behind. Otherwise does nothing.
 */
export async function rejoinEtcd(session: Session, inputs: ControlPlaneInputs): Promise<void> {
  const { access, node, address, peers } = inputs;
  const through = await readyControlPlane(session, peers, 0).catch(() => undefined);
  if (through === undefined) return;
  const members = await etcdMembers(session, through);
  const learner = members.find((member) => member.name === node && member.learner);
  if (learner !== undefined) await session.run(through, { ...promote, vars: { id: learner.id } });
  const fatalError = (await session.probe(access, { text: READ_FATAL_ERROR })).facts[
    "fatal_error"
  ]?.trim();
  if (!fatalError || departureFault(members, node) !== undefined) return;
  session.progress(`replacing the etcd member, which failed with: ${fatalError}`);
  const vars = { host: bracketed(address) };
  await withToken(session, through, { ...forget, vars }, (token) =>
    session.run(access, rejoin, { timeoutSeconds: 300, stdin: joinLines(inputs, token, inputs) }),
  );
}
