/**
 * Which hosts run a bootstrap, and which are left alone. That cephadm creates a cluster is shown on
 * machines.
 */
import { expect, test } from "vitest";
import { bootstrap } from "#components/storage/kinds/ceph-cluster/bootstrap";
import type { CephClusterInputs } from "#components/storage/kinds/ceph-cluster/resource";
import { FakeSession, access, type Hosts } from "../kubernetes/fake-session";

const fsid = "58008053-45af-86fa-9751-e7f6148e6658";
const inputs = {
  members: [access("a"), access("b")],
  fsid,
  monitorAddresses: {},
  config: {},
} as unknown as CephClusterInputs;

const cluster = { stdout: `${fsid}\n` };

test.each<[string, Hosts, string[]]>([
  ["bare hosts", { a: {}, b: {} }, ["a bootstrap"]],
  ["a cluster", { a: {}, b: cluster }, []],
  ["a bootstrap that failed half-way", { a: {}, b: { ...cluster, begun: fsid } }, ["b bootstrap"]],
  // Broken by: clearing it, with its data.
  [
    "one that somebody has completed by hand, on one host",
    { a: { ...cluster, begun: fsid, osds: "yes" }, b: {} },
    ["a forget"],
  ],
  [
    "one that somebody has completed by hand, on several hosts",
    { a: { ...cluster, begun: fsid }, b: cluster },
    ["a forget"],
  ],
])("Ceph is bootstrapped only where there is no cluster: %s", async (_, hosts, expected) => {
  const session = new FakeSession(hosts);
  await bootstrap(session, inputs);
  const done = session.ran.map(
    ({ host, script }) =>
      `${host} ${script.text.includes("bootstrap --fsid") ? "bootstrap" : "forget"}`,
  );
  expect(done).toEqual(expected);
});
