/**
 * Upgrades of a cluster, as far as Croft's part goes. That cephadm's own works is shown on
 * machines.
 */
import { expect, test } from "vitest";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { kind } from "#components/storage/kinds/ceph-cluster/kind";
import {
  progressOf,
  upgrade,
  upgradeRefusals,
} from "#components/storage/kinds/ceph-cluster/upgrade";
import { access, begun, FakeSession } from "../kubernetes/fake-session";
import { after, documents, facts } from "./golden-cluster";

const members = [access("node1"), access("node2")];
const managers = ["node1.abcdef", "node2.ghijkl"];
const refusals = (
  running: string[],
  version: string,
  more: { managers?: string[]; off?: string } = {},
) =>
  upgradeRefusals(
    { version, members: members.map((m) => ({ ...m, offline: m.host === more.off })) },
    running,
    more.managers ?? managers,
  );

test("upgrades that cephadm would refuse", () => {
  expect(refusals(["18.2.7"], "20.2.4")).toEqual([]);
  expect(refusals(["20.2.4", "18.2.7"], "20.2.4")).toEqual([]);
  // Broken by: comparing text, in which 18.2.10 comes before 18.2.7.
  expect(refusals(["18.2.7"], "18.2.10")).toEqual([]);
  // Broken by: advising an upgrade to the declared version, which would harm a cluster that was
  // upgraded by hand.
  expect(refusals(["20.2.4"], "18.2.7")).toEqual([
    "the daemons run Ceph 20.2.4, which cannot go back to 18.2.7; write 20.2.4 as storage.version",
  ]);
  expect(refusals(["17.2.8"], "20.2.4")).toEqual([
    "Ceph 17.2.8 can be upgraded by two major versions at once, and not to 20.2.4; declare a 19.2 release first",
  ]);
  expect(refusals(["18.2.7"], "20.2.4", { managers: ["node1.abcdef"], off: "node2" })).toEqual([
    "Ceph upgrades itself only with a standby manager, which needs a second host with the role storage; " +
      "only the manager of node1 runs",
    "Ceph upgrades itself only while all its hosts are on, and node2 is offline; " +
      "switch it on, or remove it from the inventory",
  ]);
});

// Broken by: checking only the members. cephadm also upgrades a host that is about to leave, and
// that lacks the image.
test("an upgrade is refused in the run in which a host leaves", async () => {
  const refused = (upgrade: object | null, version = "20.2.4") => {
    clearClusterCache();
    const stdout = JSON.stringify({ ...documents, upgrade });
    const session = new FakeSession({ node1: { stdout }, node2: { stdout } });
    return kind.refuse!(session, at(version), at("18.2.7"));
  };
  expect(await refused(null)).toEqual([
    "Ceph cannot be upgraded in the same run in which node3 leaves it; " +
      "keep 18.2.7 as storage.version for this run, and write 20.2.4 afterwards",
  ]);
  expect([await refused(null, "18.2.7"), await refused({ paused: false })]).toEqual([[], []]);
});

test("an upgrade is followed until the orchestrator has ended it", () => {
  const versions = { "18.2.7": 7, "20.2.4": 3 };
  const now = (error: string) => ({ versions, upgrade: { error } });
  expect(progressOf(now(""), "20.2.4")).toBe("upgrading to 20.2.4: 3 of 10 daemons");
  expect(progressOf({ versions }, "20.2.4")).toBeUndefined();
  expect(() => progressOf(now("UPGRADE_FAILED_PULL: no such image"), "20.2.4")).toThrow(
    "Ceph has paused its upgrade: UPGRADE_FAILED_PULL: no such image",
  );
});

test("a changed version, and one that an interrupted run has left half-way, is given to cephadm", async () => {
  for (const versions of [
    { "ceph version 18.2.7": 10 },
    { "ceph version 18.2.7": 6, "ceph version 20.2.4": 4 },
  ]) {
    clearClusterCache();
    const stdout = JSON.stringify({ ...documents, versions });
    const session = new FakeSession({ node1: { stdout }, node2: { stdout } });
    const declared = {
      members,
      version: "20.2.4",
      image: "quay.io/ceph/ceph:v20.2.4",
      config: {},
      orchestrator: "cephadm",
    } as never;
    await begun(session, kind.update(session, declared, declared, ["version"]), 2);
    expect(JSON.parse(session.ran[1]!.stdin)).toMatchObject([
      { to: "mgr", command: { prefix: "orch upgrade start", image: "quay.io/ceph/ceph:v20.2.4" } },
    ]);
  }
});

// Broken by: taking the error of a resumed upgrade for a new one, so that it can never be followed
// to its end.
test("only an upgrade that is paused has failed", () => {
  const error = "UPGRADE_FAILED_PULL: no such image";
  const found = (paused: boolean) => after({ upgrade: { paused, error } }).upgrade;
  expect([found(true), found(false), facts.upgrade]).toEqual([{ error }, { error: "" }, undefined]);
});

function upgrading(state: object | null): FakeSession {
  clearClusterCache();
  const stdout = JSON.stringify({ ...documents, mgr: ["node1.abcdef"], hosts: [], upgrade: state });
  return new FakeSession({ node1: { stdout }, node2: { stdout } });
}
const at = (version: string) => ({ members, version }) as never;

// Broken by: throwing inside the wait, which goes on for four hours.
test("a paused upgrade ends the run at once", () =>
  expect(upgrade(upgrading({ paused: true, error: "no image" }), at("20.2.4"))).rejects.toThrow(
    "Ceph has paused its upgrade: no image",
  ));

test("an upgrade that is under way is followed while it restarts a manager", async () => {
  const refused = (state: object | null) =>
    kind.refuse!(upgrading(state), at("20.2.4"), at("18.2.7"));
  expect(await refused(null)).toEqual([expect.stringContaining("standby manager")]);
  expect(await refused({ paused: false })).toEqual([]);
});
