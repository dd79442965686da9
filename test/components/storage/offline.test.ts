/**
 * A storage host that is declared offline: the cluster counts on its return until it leaves the
 * inventory.
 */
import { expect, test, vi } from "vitest";
import type { HostAccess } from "#provider/access";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { purgeOfflineOsds, purgeRefusal } from "#components/storage/kinds/ceph-host/leave";
import { kind as hostKind } from "#components/storage/kinds/ceph-host/kind";
import { settled } from "#components/storage/live/settled";
import { kind as osdKind } from "#components/storage/kinds/ceph-osd/kind";
import { kind as serviceKind } from "#components/storage/kinds/ceph-service/kind";
import { dead } from "#components/storage/kinds/ceph-service/restart";
import { OfflineError } from "#provider/ssh/errors";
import { access, FakeSession } from "../kubernetes/fake-session";
import { documents, facts } from "./golden-cluster";
import { osdInputs } from "./osd-inputs";

// After a removal, the orchestrator is given some seconds in which it may crash.
vi.mock("node:timers/promises", () => ({ setTimeout: () => Promise.resolve() }));

const node3 = access("node3", { offline: true });
const members = [access("node1"), access("node2"), node3];

/** The cluster without node3's daemons, with two copies of everything. */
const status = { ...documents.status, quorum_names: ["node1", "node2"] };
const osdDump = {
  pools: documents.osdDump.pools.map((pool) => ({ ...pool, size: 2 })),
  osds: documents.osdDump.osds.map((osd, id) => ({ ...osd, up: id === 2 ? 0 : 1 })),
};
const text = JSON.stringify({ ...documents, status, osdDump });

class Storage extends FakeSession {
  constructor() {
    clearClusterCache();
    super({ node1: { stdout: text }, node2: { stdout: text } });
  }

  override async run(...[to, script, options]: Parameters<FakeSession["run"]>) {
    if (to.offline === true) throw new OfflineError([to.host]);
    return super.run(to, script, options);
  }

  /** Ceph commands in the order of their execution. */
  commands(): object[] {
    return this.ran.flatMap(({ stdin }) => {
      return (JSON.parse(stdin) as { command: object }[]).map(({ command }) => command);
    });
  }
}

const monitors = (...hosts: string[]) => ({
  members,
  service: "mon",
  disallowedLeaders: [],
  specification: "",
  hosts,
});

// Broken by: comparing with the running daemons alone. Every `up` would wait for a host that its
// owner has declared off.
test("a service does not miss its daemon on an offline host", async () => {
  const declared = monitors("node1", "node2", "node3");
  const live = await serviceKind.read(new Storage(), declared);
  expect(live?.inputs.hosts).toEqual(declared.hosts);
  await serviceKind.update(new Storage(), declared, declared, ["specification"]);
});

// Broken by: leaving a dead monitor in the list. It counts towards the majority, so removing the
// next one would break the quorum.
test("a dead monitor is removed from the list once it is no longer declared", () => {
  const configuration = "[global]\n\tmon_host = 10.66.0.11 10.66.0.12 10.66.0.13\n";
  const now = { ...facts, configuration, quorum: ["node1", "node2"] };
  expect(dead(now, ["node1"])).toEqual(["node3"]);
  expect(dead(now, ["node1", "node2", "node3"])).toEqual([]);
  expect(dead({ ...now, quorum: ["node1", "node2", "node3"] }, ["node1"])).toEqual([]);
});

// Broken by: waiting until its monitor runs again, or draining a host that will not return.
test("a dead host leaves the cluster together with its OSDs", async () => {
  const osds = new Storage();
  await expect(osdKind.delete(osds, { ...osdInputs, access: node3, members })).rejects.toThrow(
    OfflineError,
  );
  expect(osds.ran).toEqual([]);
  const session = new Storage();
  const inputs = {
    fsid: facts.fsid,
    address: "",
    labels: [],
    osdMemoryTargetBytes: 1,
    ...settled.host,
  };
  await expect(hostKind.delete(session, { ...inputs, access: node3, members })).rejects.toThrow(
    OfflineError,
  );
  expect(session.commands()).toMatchObject([
    { prefix: "osd out", ids: ["2"] },
    { prefix: "osd purge", id: 2 },
    { prefix: "orch ps" },
    { prefix: "orch host rm", hostname: "node3", offline: true, force: true },
    { prefix: "config rm" },
  ]);
});

// Broken by: judging by one read, which may fall into the restart of OSDs that follows a change of
// the monitors.
test("the removal of a dead host waits for an OSD that is restarting", async () => {
  let reads = 0;
  class Restarting extends Storage {
    override async probe(host: HostAccess) {
      const answer = await super.probe(host);
      const osds = osdDump.osds.map((osd, id) => (id === 0 ? { ...osd, up: 0 } : osd));
      const restarting = JSON.stringify({ ...documents, status, osdDump: { ...osdDump, osds } });
      return ++reads === 1 ? { ...answer, stdout: restarting } : answer;
    }
  }
  const session = new Restarting();
  const progress = vi.spyOn(session, "progress");
  await purgeOfflineOsds(session, members.slice(0, 2), "node3");
  expect(progress).toHaveBeenCalledWith(expect.stringContaining("waiting for osd.0 of node1"));
  expect(session.commands()).toContainEqual(expect.objectContaining({ prefix: "osd purge" }));
});

/**
 * The cluster after its monitor map changed at noon, by when osd.0 was last configured and whether
 * it is up.
 */
function stageOf(configured: string, up: number): string {
  const at = (time: string) => `2026-01-01T${time}:00.123456Z`;
  return JSON.stringify({
    ...documents,
    status,
    osdDump: { ...osdDump, osds: osdDump.osds.map((osd, id) => (id ? osd : { ...osd, up })) },
    monDump: { modified: at("12:00") },
    configuredAt: { "osd.0": at(configured), "osd.1": at("12:01"), "osd.2": at("11:00") },
  });
}

test.each([
  // Broken by: ending once the monitors are in place, or waiting for the OSD of the dead host too.
  ["has not begun", stageOf("11:00", 1)],
  // Broken by: reading which OSDs run only after the change.
  ["is under way", stageOf("12:02", 0)],
])("a change of the monitors waits for a restart of an OSD that %s", async (_, changed) => {
  const stages = [changed, stageOf("12:02", 0), stageOf("12:02", 1)];
  class Reconfiguring extends Storage {
    override async probe(host: HostAccess) {
      const hasRun = (prefix: string) => this.ran.some(({ stdin }) => stdin.includes(prefix));
      const asleep = hasRun("orch apply") ? changed : text;
      return { ...(await super.probe(host)), stdout: hasRun("orch ps") ? stages.shift()! : asleep };
    }
  }
  const session = new Reconfiguring();
  const progress = vi.spyOn(session, "progress");
  const declared = monitors("node1", "node2", "node3");
  await serviceKind.update(session, declared, declared, ["specification"]);
  expect(progress.mock.calls).toEqual([["waiting for cephadm to reconfigure osd.0"]]);
  expect(stages).toEqual([]);
});

// Broken by: trusting the inventory alone, which may call a host offline that only the workstation
// cannot reach.
test("a host is not purged while it is running or its copies are needed", () => {
  expect(purgeRefusal(facts, "node3")).toContain("its osd.2 is running");
  const osds = facts.osds.map((osd) => ({ ...osd, up: osd.id !== 2 }));
  expect(purgeRefusal({ ...facts, osds }, "node3")).toBe(
    "without osd.2, only 2 hosts are left for 3 copies; add a host or lower storage.replicas first",
  );
  expect(purgeRefusal({ ...facts, osds: [] }, "node3")).toBeUndefined();
});

// Broken by: treating what no manager can report as missing. The host was wiped, with its monitor
// still in the quorum, and a service stayed.
test("during a manager failover, nothing is mistaken for removed", async () => {
  let reads = 0;
  class Changing extends Storage {
    override async probe(host: HostAccess) {
      const answer = await super.probe(host);
      const silent = JSON.stringify({ ...documents, hosts: null, services: null });
      return ++reads === 1 ? { ...answer, stdout: silent } : answer;
    }
  }
  const mds = {
    members,
    service: "mds.home",
    disallowedLeaders: [],
    specification: "",
    hosts: ["node1"],
  };
  const services = new Changing();
  await serviceKind.delete(services, mds);
  expect(services.commands()).toEqual([{ prefix: "orch rm", service_name: "mds.home" }]);
  reads = 0;
  const hosts = new Changing();
  const leaving = { fsid: "", address: "", labels: [], osdMemoryTargetBytes: 1, ...settled.host };
  // It is queried for its OSDs, so it was found.
  await expect(
    hostKind.delete(hosts, { ...leaving, access: access("node2"), members }),
  ).rejects.toThrow("node2 still has osd.");
  expect(hosts.ran).toEqual([]);
});
