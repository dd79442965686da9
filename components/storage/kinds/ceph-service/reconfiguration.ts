import { isDeepStrictEqual } from "node:util";
import { parse, stringify } from "yaml";
import type { Session } from "#provider/kind";
import {
  answering,
  ceph,
  type CephCommand,
  orchestrated,
  refreshDaemons,
  until,
} from "../../live/commands";
import { keyStatus } from "../../live/daemon-key";
import type { ClusterFacts } from "../../live/facts";
import type { Members } from "../../live/read-cluster";

const timeoutSeconds = 600;

/**
 * The ids of the OSDs whose restarts a change of the monitors waits for. Read them before the
 * change, since cephadm may stop the first one at once. An OSD that is down already may be on a
 * dead host, or be repaired only by a later step.
 */
export async function runningOsds(session: Session, members: Members): Promise<number[]> {
  const { facts } = await answering(session, members);
  return facts.osds.filter(({ up }) => up).map(({ id }) => id);
}

/**
 * After a change of the monitor map, cephadm reconfigures all daemons in the background, and 20.2.4
 * restarts each OSD for it. This waits for those restarts, which would otherwise hit later steps,
 * or the next preview.
 * @see `_check_daemons` in Ceph's mgr/cephadm/serve.py
 */
export async function awaitReconfiguredOsds(
  session: Session,
  members: Members,
  running: readonly number[],
): Promise<void> {
  const { facts } = await orchestrated(session, members);
  const pending = ({ osds, outdatedDaemons }: ClusterFacts) => {
    const names = osds
      .filter(
        ({ id, up }) => running.includes(id) && (!up || outdatedDaemons.includes(`osd.${id}`)),
      )
      .map(({ id }) => `osd.${id}`);
    return names.length > 0 ? `waiting for cephadm to reconfigure ${names.join(", ")}` : undefined;
  };
  if (pending(facts) === undefined) return;
  // This wakes cephadm, which may otherwise sleep for minutes.
  await ceph(session, members, [refreshDaemons]);
  // A timeout is no failure of the monitors: cephadm skips unmanaged services, and the OSDs have
  // resources of their own.
  await until(session, members, timeoutSeconds, pending).catch(() =>
    session.signal.throwIfAborted(),
  );
}

type Election = ClusterFacts["election"];

/** Each of these starts an election, which the next one has to wait for. */
const retried = { to: "mon", retrySeconds: 60 } as const;

/**
 * Sets the list of monitors that may not become leader. The classic election strategy refuses any
 * change to that list.
 * @see docs.ceph.com, "Configuring Monitor Election Strategies"
 */
export function electionCommands(
  { classic, disallowed }: Election,
  wanted: readonly string[],
): CephCommand[] {
  if (classic && wanted.length === 0) return [];
  const change = (verb: "add" | "rm") => (name: string) => ({
    prefix: `mon ${verb} disallowed_leader`,
    name,
  });
  return [
    ...(classic ? [{ prefix: "mon set election_strategy", strategy: "disallow" }] : []),
    ...disallowed.filter((name) => !wanted.includes(name)).map(change("rm")),
    ...wanted.filter((name) => !disallowed.includes(name)).map(change("add")),
  ].map((command) => ({ ...retried, command }));
}

/** The monitors that cannot lead now. */
export const neverLeading = ({ classic, disallowed }: Election) => (classic ? [] : disallowed);

/**
 * Hosts that run a daemon of the service, according to the monitors, sorted. MDS daemons are named
 * "<filesystem>.<host>.<six letters>", gateways likewise, and managers "<host>.<six letters>". A
 * daemon that could not restart is shown in full: "node1 (mgr.node1.abcdef: unknown to the
 * monitors)".
 */
export function hostsRunning(facts: ClusterFacts, service: string): string[] {
  const [type = "", filesystem] = service.split(".");
  // Monitors share one key, which is not in the list.
  if (type === "mon") return [...facts.quorum].sort();
  const prefix = filesystem === undefined ? "" : `${filesystem}.`;
  const running =
    type === "mgr" ? facts.managers : type === "rgw" ? facts.gateways : facts.metadataServers;
  const names = running
    .filter((name) => name.startsWith(prefix))
    .map((name) => {
      const own = name.slice(prefix.length);
      // A host's name is a DNS label, so what follows its first dot is not part of it.
      const host = own.split(".")[0] ?? own;
      const key = keyStatus(facts, `${type}.${name}`);
      return key === "as made" ? host : `${host} (${type}.${name}: ${key})`;
    });
  return [...new Set(names)].sort();
}

/**
 * The text that a preview shows for a live specification: the declared text itself if both mean the
 * same, since Ceph's own order of keys and quotes is no difference.
 */
export function liveSpecification(declared: string, live: unknown): string {
  if (isDeepStrictEqual(canonical(parse(declared)), canonical(withoutDefaults(live))))
    return declared;
  return stringify(canonical(live), { lineWidth: 0 });
}

/** Without what later versions of Ceph add to the specification of a gateway by themselves. */
function withoutDefaults(live: unknown): unknown {
  const { spec, ...rest } = live as { spec?: Readonly<Record<string, unknown>> };
  if (spec?.["rgw_exit_timeout_secs"] !== 120) return live;
  const own = Object.entries(spec).filter(([name]) => name !== "rgw_exit_timeout_secs");
  return { ...rest, spec: Object.fromEntries(own) };
}

/** Sorts the keys, and the hosts: where a service runs is a set. */
function canonical(value: unknown, key = ""): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item) => canonical(item));
    return key === "hosts" ? items.sort() : items;
  }
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([k, v]) => [k, canonical(v, k)]));
}
