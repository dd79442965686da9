/** What must hold before something is removed. That Ceph then releases it is shown on machines. */
import { expect, test } from "vitest";
import { lostRedundancyOf } from "#components/storage/live/health";
import { drainRefusal } from "#components/storage/live/drain";
import { kind } from "#components/storage/kinds/ceph-host/kind";
import { orchestratorCrashed } from "#components/storage/kinds/ceph-host/leave";
import { settled } from "#components/storage/live/settled";
import { lastToLeave } from "#components/storage/kinds/ceph-service/kind";
import { forgotten } from "#components/storage/kinds/ceph-service/restart";
import { access } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { facts } from "./golden-cluster";

// Broken by: forcing out a monitor of three, or one that is to stay.
test.each([
  [["node1", "node2"], ["node1"], "node2"],
  [["node1", "node2", "node3"], ["node1"], undefined],
  [["node2", "node3"], ["node1"], undefined],
  [["node1", "node2"], ["node1", "node2"], undefined],
])("of the monitors %j, of which %j stay, %s is removed by force", (quorum, hosts, last) =>
  expect(lastToLeave({ quorum }, { service: "mon", hosts })).toBe(last),
);

// Broken by: waiting for a daemon that exits after every start, because the others do not know it.
test("a monitor that the others have forgotten is missing in the addresses that they hand out", () => {
  const knows = (...known: number[]) => ({
    ...facts,
    configuration: `[global]\n\tmon_host = ${known.map((number) => `[v2:10.66.0.1${number}:3300/0,v1:10.66.0.1${number}:6789/0]`).join(" ")}\n`,
  });
  expect(forgotten(knows(1, 2), ["node2", "node3"])).toEqual(["node3"]);
  expect(forgotten(knows(1, 2), ["node2"])).toEqual([]);
  expect(forgotten(knows(1, 2, 3), ["node3"])).toEqual([]);
  expect(forgotten(facts, ["node3"])).toEqual([]);
});

// Broken by: draining an OSD whose data has nowhere to go, which never ends.
test("an OSD may be removed only if enough hosts remain", () => {
  const [first] = facts.osds;
  expect(drainRefusal(facts, [first!])).toBe(
    "without osd.0, only 2 hosts are left for 3 copies; add a host or lower storage.replicas first",
  );
  const two = { ...facts, pools: facts.pools.map((pool) => ({ ...pool, size: 2 })) };
  expect(drainRefusal(two, [first!])).toBeUndefined();
  const down = { ...two, osds: two.osds.map((osd) => ({ ...osd, up: osd.id !== 1 })) };
  expect(drainRefusal(down, [first!])).toContain("only 1 host is left for 2 copies");
});

test("only missing copies delay a removal", () => {
  expect(lostRedundancyOf(facts)).toEqual([]);
  const unhealthy = (checks: Record<string, string>) => ({
    ...facts,
    health: { status: "HEALTH_WARN", checks },
  });
  expect(lostRedundancyOf(unhealthy({ MON_DISK_LOW: "mon a is low" }))).toEqual([]);
  expect(lostRedundancyOf(unhealthy({ PG_DEGRADED: "Degraded data redundancy" }))).toEqual([
    "Degraded data redundancy",
  ]);
});

test("an orchestrator that has crashed over a leaving host is distinguished from one with another fault", () => {
  const over = (checks: Record<string, string>) =>
    orchestratorCrashed({ ...facts, health: { status: "HEALTH_ERR", checks } }, "node4");
  // As Ceph 18.2.7 reports it.
  expect(over({ MGR_MODULE_ERROR: "Module 'cephadm' has failed: 'node4'" })).toBe(true);
  expect(over({ MGR_MODULE_ERROR: "Module 'cephadm' has failed: 'node41'" })).toBe(false);
  expect(over({ MGR_MODULE_ERROR: "Module 'devicehealth' has failed: 'node4'" })).toBe(false);
  expect(over({ OSD_DOWN: "1 osds down" })).toBe(false);
  expect(over({})).toBe(false);
});

// Broken by: going on after an error. Daemons that could not be removed would run on without their
// data.
test("a host keeps its daemons' data if cephadm cannot remove the daemons", async () => {
  const host = new StandInHost(
    { cephadm: "echo no podman >&2; exit 1" },
    { "ceph/F/mon.a/data": "" },
  );
  const inputs = { fsid: "F", address: "", labels: [], osdMemoryTargetBytes: 1, ...settled.host };
  const leaving = kind.delete(host, { ...inputs, access: access("a"), members: [access("a")] });
  await expect(leaving).rejects.toThrow("no podman");
  expect(host.text("ceph/F/mon.a/data")).toBe("");
});
