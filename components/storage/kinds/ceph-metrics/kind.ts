import type { Kind, Session } from "#provider/kind";
import { SilentError } from "#provider/silence";
import { ceph, type CephCommand, orchestrated, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { readCluster, noManager } from "../../live/read-cluster";
import type { CephMetricsInputs } from "./resource";

const toMonitors = (command: CephCommand["command"]): CephCommand => ({ to: "mon", command });
const ofModule = (verb: "enable" | "disable") =>
  toMonitors({ prefix: `mgr module ${verb}`, module: "prometheus" });

/** The module's options, by name. */
function options(served: string): Readonly<Record<string, string>> {
  const { hostname, port } = new URL(served);
  return { "mgr/prometheus/server_addr": hostname, "mgr/prometheus/server_port": port };
}

/**
 * Managers restart when their list of modules changes. Waits until one has restarted and exposes
 * metrics at `served`, and then for the others, which the next preview would otherwise report as
 * missing.
 */
async function awaitManagers(
  session: Session,
  { members }: CephMetricsInputs,
  served: string,
  { managerStarts: before }: ClusterFacts,
): Promise<void> {
  const wait = (seconds: number, done: (now: ClusterFacts) => boolean) =>
    until(
      session,
      members,
      seconds,
      (now) => (now.orchestrated && done(now) ? undefined : "waiting for Ceph's managers"),
      () => [{ on: members, daemons: "mgr.*" }],
    );
  await wait(300, ({ metrics }) => metrics === served);
  const restarted = ({ managerStarts: now }: ClusterFacts) =>
    now.length >= before.length && !now.some((start) => before.includes(start));
  // After an interrupted run, the list of modules may already be right, and then no manager
  // restarts.
  await wait(120, restarted).catch(() => session.signal.throwIfAborted());
}

async function serve(session: Session, inputs: CephMetricsInputs): Promise<void> {
  const { members, served } = inputs;
  const { facts } = await orchestrated(session, members);
  if (facts.metrics === served) return;
  if (facts.metrics !== "nowhere") {
    // An active manager follows its options. A standby keeps listening on the old address until it
    // restarts.
    await ceph(session, members, [ofModule("disable")]);
    await awaitManagers(session, inputs, "nowhere", facts);
  }
  const set = Object.entries(options(served)).map(([name, value]) =>
    toMonitors({ prefix: "config set", who: "mgr", name, value }),
  );
  const { facts: before } = await orchestrated(session, members);
  // The options first: without them, it would listen on all addresses.
  await ceph(session, members, [...set, ofModule("enable")]);
  await awaitManagers(session, inputs, served, before);
}

export const kind: Kind<CephMetricsInputs> = {
  type: "croft:storage:CephMetrics",
  onChange: { members: "silent", served: "update" },
  id: () => "prometheus",
  describe: ({ op }) => ({
    verb: op,
    object: "the metrics of Ceph's managers",
  }),
  async read(reader, declared) {
    const seen = await readCluster(reader, declared.members);
    if (seen === undefined) return undefined;
    if (!seen.facts.orchestrated) throw new SilentError(noManager);
    return { inputs: { ...declared, served: seen.facts.metrics } };
  },
  create: serve,
  update: (session, _olds, news) => serve(session, news),
  async delete(session, inputs) {
    const { members, served } = inputs;
    const seen = await readCluster(session, members);
    if (seen === undefined) return;
    const unset = Object.keys(options(served)).map((name) =>
      toMonitors({ prefix: "config rm", who: "mgr", name }),
    );
    // The module first: without its options, it would listen on all addresses.
    await ceph(session, members, [ofModule("disable"), ...unset]);
    if (seen.facts.metrics !== "nowhere")
      await awaitManagers(session, inputs, "nowhere", seen.facts);
  },
};
