/**
 * Joining and leaving: through which host, in which order, and what is refused. The scripts run in
 * the lab's tests.
 */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { kind as controlPlane } from "#components/kubernetes/kinds/control-plane/kind";
import { foreignMember } from "#components/kubernetes/live/inputs";
import { joinCluster, joinFaults, joinLines } from "#components/kubernetes/live/membership/joining";
import { leaveCluster } from "#components/kubernetes/live/membership/leaving";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { OfflineError } from "#provider/ssh/errors";
import { sha256 } from "#provider/text";
import { golden } from "../../support/golden";
import { access, FakeSession, type Hosts } from "./fake-session";
import { authority, controlPlaneInputs, nodeInputs as inputs } from "./node-inputs";

const up = { member: "yes", ready: "yes", list: golden("kubernetes/members.json") };
const part = { authorities: { "ca.crt": authority }, configuration: "configuration" };

test("a ready control plane creates a token, which is used and then deleted", async () => {
  const session = new FakeSession({
    node1: { member: "yes" },
    node2: { ...up, token: "abcdef.0123456789abcdef" },
    node3: {},
  });
  await joinCluster(session, inputs, part);
  expect(session.ran.map(({ host, script }) => [host, Object.keys(script.vars!)])).toEqual([
    ["node2", ["node", "host"]],
    ["node3", ["version", "unit", "digest"]],
    ["node2", ["token"]],
  ]);
});

test("a member that the cluster knows does not join again", async () => {
  const session = new FakeSession({
    node1: {},
    node2: {},
    node3: { member: sha256(authority), role: "a worker" },
  });
  await joinCluster(session, inputs);
  expect(session.ran).toEqual([]);
});

const faults = (hosts: Hosts) => joinFaults(new FakeSession(hosts), inputs, "a worker");

// Broken by: adopting whatever node runs on the host.
test("a control plane cannot become a worker in the same run: clearing the one would remove the other", async () => {
  const other = { member: sha256(authority), role: "a control plane" };
  expect(await faults({ node1: {}, node2: {}, node3: other })).toEqual([
    "node3 is still a control plane of this cluster: give it neither role and run `npx croft up`, so that it leaves, before it joins as a " +
      "worker",
  ]);
  // If it was off when the cluster removed it, it does not know that yet, and clearing it removes
  // nothing else.
  const taken = { ...up, stdout: "" };
  expect(await faults({ node1: taken, node2: taken, node3: other })).toEqual([]);
});

test.each([
  ["of another cluster", { member: "another" }, "node3 belongs to a cluster with another CA"],
  [
    "with a node's files but no record",
    { foreign_files: "/etc/kubernetes/kubelet.conf" },
    "node3 has files of a cluster node",
  ],
])("a host %s is left alone, and the preview reports that", async (_, node3, message) => {
  expect(await faults({ node3 })).toEqual([expect.stringContaining(message)]);
});

// Broken by: leaving it to the run, which first sends all workers to an API server that is not
// there.
test("a control plane cannot replace the only one in a single step", async () => {
  const lonely = (peers: Hosts) => {
    const hosts = Object.keys(peers).map((host) => access(host));
    const session = new FakeSession({ node3: {}, ...peers });
    return joinFaults(session, { ...inputs, peers: hosts }, "a control plane");
  };
  const refused = [expect.stringContaining("declare node3 beside the old one")];
  expect(await lonely({})).toEqual(refused);
  expect(await lonely({ node1: {}, node2: {} })).toEqual(refused);
  expect(await lonely({ node1: {}, node2: up })).toEqual([]);
});

// Broken by: leaving it to kubeadm, which fails minutes later: "etcdserver: unhealthy cluster".
test("a control plane cannot join while another one is declared offline", async () => {
  const session = new FakeSession({ node1: up, node3: {} });
  const join = (...off: readonly string[]) => {
    const peers = ["node1", ...off].map((host) => access(host, { offline: host !== "node1" }));
    return joinFaults(session, { ...inputs, peers }, "a control plane");
  };
  expect(await join("node2")).toEqual([
    "etcd accepts no new member while node2 is offline; switch that host on, or remove it from the inventory if it is gone " +
      "for good",
  ]);
  // It is not in the cluster yet.
  expect(await join("node9")).toEqual([]);
});

test("a bare host may join, and an existing member may be changed", async () => {
  expect(await faults({ node3: {} })).toEqual([]);
  const session = new FakeSession({});
  expect(await joinFaults(session, inputs, "a worker", inputs)).toEqual([]);
  const foreign = { ...inputs, membership: foreignMember };
  expect(await joinFaults(session, inputs, "a worker", foreign)).toHaveLength(1);
});

// Broken by: letting kubeadm find the cluster by its token. Whoever has deleted the ConfigMap
// `cluster-info`, or closed it to the public, could add no host any more.
test("a joining node needs nothing but what it is sent, and trusts only the declared CA", () => {
  const token = "abcdef.0123456789abcdef";
  const sent = joinLines(inputs, token, part)
    .split("\n")
    .map((line) => line.split(" "));
  const contentOf = (wanted: string) => {
    const [, , data = ""] = sent.find(([, path]) => path === wanted)!;
    return parse(Buffer.from(data, "base64").toString()) as Record<string, unknown>;
  };
  const join = contentOf("/run/croft-join.yaml");
  expect(join["discovery"]).toEqual({ file: { kubeConfigPath: "/run/croft-discovery.conf" } });
  expect(join["controlPlane"]).toEqual({
    localAPIEndpoint: { advertiseAddress: "10.66.0.13", bindPort: 6443 },
  });
  const trusted = Buffer.from(authority).toString("base64");
  const cluster = {
    server: "https://api.small.internal:6443",
    "certificate-authority-data": trusted,
  };
  expect(contentOf("/run/croft-discovery.conf")).toMatchObject({
    clusters: [{ cluster }],
    users: [{ user: { token } }],
  });
});

test("leaving: a peer removes the node from the cluster, then the host is cleared", async () => {
  const session = new FakeSession({ node1: { member: "yes" }, node2: healthy(), node3: {} });
  await leaveCluster(session, inputs);
  expect(session.ran.map(({ host, script }) => [host, script.vars])).toEqual([
    ["node2", { node: "node3", alive: "yes", etcd_id: "8176371640408671946" }],
    ["node3", undefined],
  ]);
});

test("a dead host can leave too", async () => {
  const session = new FakeSession({ node1: healthy(), node2: healthy() });
  await leaveCluster(session, inputs);
  expect(session.ran.map(({ host, script }) => [host, script.vars?.["alive"]])).toEqual([
    ["node1", "no"],
  ]);
});

// Broken by: leaving the arithmetic to etcd, which counts the leaving member as healthy.
test("leaving is refused if etcd would lose its quorum, and nothing is changed", async () => {
  const session = new FakeSession({ node1: up, node2: up, node3: {} });
  await expect(leaveCluster(session, inputs)).rejects.toThrow(
    "node3 cannot leave: etcd would lose its quorum, with 0 of 2 remaining members healthy and 2 needed",
  );
  expect(session.ran).toEqual([]);
});

test("the last member is only cleared", async () => {
  const session = new FakeSession({ node1: {}, node2: {}, node3: {} });
  await leaveCluster(session, inputs);
  expect(session.ran.map(({ host }) => host)).toEqual(["node3"]);
});

// Broken by: an error that keeps a dead machine in the state for ever.
test("the last member can be forgotten if it is declared offline", async () => {
  const last = { ...inputs, access: access("node3", { offline: true }), peers: [] };
  await expect(leaveCluster(new FakeSession({}), last)).rejects.toThrow(OfflineError);
});

test("without a ready control plane, the error gives the reason for each and what can be done", async () => {
  const session = new FakeSession({ node1: { member: "yes" } });
  await expect(readyControlPlane(session, inputs.peers, 0)).rejects.toThrow(
    "no control plane available: node2 cannot be reached, the API of node1 is not ready; if most of them are lost for good, " +
      "follow docs/recovery/lost-site.md#most-control-planes-are-lost",
  );
  await expect(readyControlPlane(session, [access("node1")], 0)).rejects.toThrow(/is not ready$/);
});

test("a host is not cleared while an unreachable peer may still run the cluster", async () => {
  const session = new FakeSession({ node1: {}, node3: {} });
  await expect(leaveCluster(session, inputs)).rejects.toThrow(
    "node3 cannot leave: node2 cannot be reached, but may still run the cluster",
  );
  expect(session.ran).toEqual([]);
});

// Broken by: letting one leave through another that is being cleared.
test("control planes that leave at once go one after another, also after one has failed", async () => {
  const host = { ...up, stdout: `${healthy().stdout}https://10.66.0.13:2379\n` };
  const session = new FakeSession({ node1: host, node2: host, node3: host });
  const leaving = (node: string, ...peers: readonly string[]) =>
    controlPlane.delete(session, {
      ...controlPlaneInputs,
      node,
      access: access(node),
      peers: peers.map((peer) => access(peer)),
    });
  const ends = await Promise.allSettled([
    leaving("node3", "node1", "node2"),
    leaving("node4", "node5"),
    leaving("node1", "node2", "node3"),
  ]);
  expect(ends.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
  expect(session.ran.map(({ host, script }) => [host, script.vars?.["node"]])).toEqual([
    ["node1", "node3"],
    ["node3", undefined],
    ["node2", "node1"],
    ["node1", undefined],
  ]);
});

/** A control plane that is ready, and sees the etcd members of all others as healthy. */
function healthy() {
  return { ...up, stdout: "https://10.66.0.11:2379\nhttps://10.66.0.12:2379\n" };
}
