import type { Kind, Session } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { answering, ceph, type CephCommand, orchestrated, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readCluster, noManager } from "../../live/read-cluster";
import { type Needed, stoppedDaemons } from "../../live/stopped-daemons";
import {
  awaitReconfiguredOsds,
  electionCommands,
  hostsRunning,
  liveSpecification,
  neverLeading,
  runningOsds,
} from "./reconfiguration";
import type { CephServiceInputs } from "./resource";
import { dead, listed, removal, restart } from "./restart";

/**
 * Hosts that run it. An offline one counts as declared, since its daemon will start together with
 * the host.
 */
function runningOn(facts: ClusterFacts, { members, service, hosts }: CephServiceInputs): string[] {
  const offline = members.filter((access) => access.offline === true).map(({ host }) => host);
  const assumed = hosts.filter((host) => offline.includes(host));
  return [...new Set([...hostsRunning(facts, service), ...assumed])].sort();
}

/** Hosts that should run it and do not. */
function missingOn(facts: ClusterFacts, inputs: CephServiceInputs): string[] {
  const running = runningOn(facts, inputs);
  return inputs.hosts.filter((host) => !running.includes(host));
}

/** Its daemons on those hosts, each of which is needed. */
function missingDaemons(facts: ClusterFacts, inputs: CephServiceInputs): Needed[] {
  const { members, service } = inputs;
  const missing = missingOn(facts, inputs);
  return members
    .filter(({ host }) => missing.includes(host))
    .map((access) => ({ on: [access], daemons: `${service}.*` }));
}

/**
 * Describes the hosts that a service has yet to start on or to leave; undefined if it runs exactly
 * where it should.
 */
function pendingPlacement(facts: ClusterFacts, inputs: CephServiceInputs): string | undefined {
  const { service, hosts } = inputs;
  const running = runningOn(facts, inputs);
  const missing = missingOn(facts, inputs);
  if (missing.length > 0) return `starting ${service} on ${missing.join(", ")}`;
  const leaving = running.filter((host) => !hosts.includes(host));
  return leaving.length > 0 ? `removing ${service} from ${leaving.join(", ")}` : undefined;
}

/**
 * The host whose monitor the orchestrator never removes by itself: of two monitors, neither may
 * stop, since one of two is no quorum. A forced removal takes it out of the monitor map first,
 * which leaves a quorum of one.
 */
export function lastToLeave(
  { quorum }: Pick<ClusterFacts, "quorum">,
  { service, hosts }: Pick<CephServiceInputs, "service" | "hosts">,
): string | undefined {
  const [stays] = hosts;
  if (service !== "mon" || hosts.length !== 1 || quorum.length !== 2 || stays === undefined)
    return undefined;
  return quorum.includes(stays) ? quorum.find((host) => host !== stays) : undefined;
}

/**
 * cephadm deploys the daemons of all services one after another, so on slow hosts the last one
 * waits minutes for its turn. A daemon that systemd has given up on ends the wait at once.
 */
const placementTimeoutSeconds = 900;

/**
 * Waits until exactly the declared hosts run it, so that what depends on the service finds it
 * complete.
 */
async function awaitPlacement(session: Session, inputs: CephServiceInputs): Promise<void> {
  const { members } = inputs;
  const { facts } = await until(
    session,
    members,
    placementTimeoutSeconds,
    (now) => (lastToLeave(now, inputs) === undefined ? pendingPlacement(now, inputs) : undefined),
    (now) => (now === undefined ? [] : missingDaemons(now, inputs)),
  );
  const last = lastToLeave(facts, inputs);
  if (last === undefined) return;
  await ceph(session, members, [removal(last)]);
  await until(session, members, 120, (now) => pendingPlacement(now, inputs));
}

/** Removes monitors that are down and no longer declared from the monitor map. */
async function removeDeadMonitors(
  session: Session,
  { members, hosts }: CephServiceInputs,
): Promise<void> {
  const { facts } = await answering(session, members);
  const commands = dead(facts, hosts).map((name): CephCommand => {
    return { to: "mon", command: { prefix: "mon rm", name } };
  });
  if (commands.length > 0) await ceph(session, members, commands);
}

/** Only a monitor that has joined can be kept from leading. */
async function restrictLeaders(
  session: Session,
  { members, service, disallowedLeaders }: CephServiceInputs,
): Promise<void> {
  if (service !== "mon") return;
  const { facts } = await orchestrated(session, members);
  const joined = disallowedLeaders.filter((name) => listed(facts).includes(name));
  const commands = electionCommands(facts.election, joined);
  if (commands.length > 0) await ceph(session, members, commands);
}

function apply({ specification }: CephServiceInputs): CephCommand {
  return { to: "mgr", command: { prefix: "orch apply" }, input: specification, retrySeconds: 60 };
}

export const kind: Kind<CephServiceInputs> = {
  type: "croft:storage:CephService",
  onChange: {
    members: "silent",
    service: "replace",
    specification: "update",
    hosts: "update",
    disallowedLeaders: "update",
  },
  id: ({ service }) => service,
  describe: ({ op, inputs: { service, hosts } }) => ({
    verb: op,
    object: `Ceph service ${service} on ${hosts.join(", ")}`,
  }),

  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    if (seen === undefined) return undefined;
    const { facts } = seen;
    if (!facts.orchestrated) throw new SilentError(noManager);
    const live = facts.services[declared.service];
    if (live === undefined) return undefined;
    const { logs } = await stoppedDaemons(reader, missingDaemons(facts, declared));
    return {
      inputs: {
        ...declared,
        specification: liveSpecification(declared.specification, live),
        hosts: runningOn(facts, declared),
        disallowedLeaders: declared.service === "mon" ? neverLeading(facts.election) : [],
      },
      warnings: logs,
    };
  },

  async create(session, inputs) {
    await ceph(session, inputs.members, [apply(inputs)]);
    await awaitPlacement(session, inputs);
    await restrictLeaders(session, inputs);
  },

  async update(session, olds, news, changed) {
    const { members, hosts } = news;
    const missing = hosts.filter((host) => !olds.hosts.includes(host));
    const stopped = members.filter(({ host, offline }) => missing.includes(host) && !offline);
    if (stopped.length > 0) await restart(session, news, stopped);
    const osds = news.service === "mon" ? await runningOsds(session, members) : [];
    // Before monitors leave: one of those that stay must be able to lead.
    await restrictLeaders(session, news);
    if (news.service === "mon") await removeDeadMonitors(session, news);
    // `changed` is empty if an earlier attempt failed half-way; then every step is repeated.
    const respecify = changed.length === 0 || changed.includes("specification");
    if (respecify) await ceph(session, members, [apply(news)]);
    await awaitPlacement(session, news);
    await restrictLeaders(session, news);
    if (news.service === "mon") await awaitReconfiguredOsds(session, members, osds);
  },

  async delete(session, { members, service }) {
    if (service === "mon" || service === "mgr") return;
    if ((await readCluster(session, members)) === undefined) return;
    const { facts } = await orchestrated(session, members);
    if (facts.services[service] === undefined) return;
    const command = { prefix: "orch rm", service_name: service };
    await ceph(session, members, [{ to: "mgr", command, accept: [2, 22] }]);
  },
};
