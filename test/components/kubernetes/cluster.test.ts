/** Initialising a cluster: where it is done, and when it must not be. */
import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/kubernetes-cluster/kind";
import { sha256 } from "#provider/text";
import { inputs, member, own } from "./cluster-inputs";
import { FakeSession, type Hosts } from "./fake-session";
import { complete, list, recordOf } from "./kubeadm-addons";

/** What kubeadm has created, recorded already. */
const found = async () => list([...complete, await recordOf(complete)]);

test("bare hosts: initialised once, with the chosen host's configuration", async () => {
  const session = new FakeSession({ a: { found: await found() }, b: {}, c: {} });
  await kind.create(session, inputs());
  expect(session.ran.map(({ host, script }) => [host, script.vars])).toEqual([
    ["a", { version: "v1.36.2", unit: "unit of a", digest: sha256(own) }],
    ["a", undefined], // records its addons
  ]);
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  expect(session.ran[0]!.stdin).toBe(
    `644 /etc/kubernetes/pki/ca.crt ${base64(own)}\n` +
      `600 /etc/kubernetes/pki/ca.key ${base64("secret")}\n` +
      `600 /var/lib/croft/kubernetes/kubeadm.yaml ${base64("configuration of a")}\n\n`,
  );
});

// Broken by: querying only the hosts that are on. If they were reinstalled, they would form a
// second cluster with the same CA.
test("no cluster is initialised while a host that may hold it is declared offline", async () => {
  const refusals = (hosts: Hosts, ...offline: readonly string[]) =>
    kind.refuse!(new FakeSession(hosts), inputs(...offline));
  expect(await refusals({ b: {}, c: {} }, "a")).toEqual([
    'it may already be on a, declared "state: offline" in the inventory; switch that host on and remove that line. If it is ' +
      "gone for good, undo your other edits for it, and run `npx croft host replace a USER@ADDRESS`",
  ]);
  expect(await refusals({ c: { running: "yes", authority: own } }, "a", "b")).toHaveLength(1);
  expect(await refusals({}, "a", "b", "c")).toHaveLength(1);
  expect(await refusals({ b: member, c: {} }, "a")).toEqual([]);
});

// Broken by: taking an unreachable host for one without a cluster.
test("nothing is initialised while an unreachable host might run the cluster", async () => {
  const session = new FakeSession({ b: {}, c: {} });
  await expect(kind.create(session, inputs())).rejects.toThrow("a cannot be reached");
  expect(session.ran).toEqual([]);
});

test("a running cluster is adopted", async () => {
  const session = new FakeSession({ a: {}, b: member, c: {} });
  await kind.create(session, inputs());
  expect(session.ran).toEqual([]);
});

test("an interrupted initialisation continues where it was", async () => {
  const session = new FakeSession({
    a: {},
    b: { running: "yes", authority: own, found: await found() },
    c: {},
  });
  await kind.create(session, inputs());
  expect(session.ran.map(({ host }) => host)).toEqual(["b", "b"]);
});

test.each([
  ["complete", { member: "another", running: "yes", authority: "another" }],
  ["without a record", { running: "yes", authority: "another" }],
])("another cluster is refused: %s", async (_, facts) => {
  const session = new FakeSession({ a: {}, b: {}, c: facts });
  const [refusal] = await kind.refuse!(session, inputs());
  expect(refusal).toContain(
    "c runs a cluster other than small, with another certificate authority",
  );
});

// Broken by: leaving the check to kubeadm, which fails halfway, after the preview has promised a
// cluster.
test("files of a node without a record are refused", async () => {
  const session = new FakeSession({ a: {}, b: { foreign_files: "/var/lib/etcd/member\n" }, c: {} });
  expect(await kind.refuse!(session, inputs())).toEqual([
    "b has files of a cluster node that Croft has no record of (/var/lib/etcd/member); save what you need, then reset that " +
      "host by hand (kubeadm reset)",
  ]);
});

test("neither bare hosts nor the cluster itself are refused", async () => {
  expect(await kind.refuse!(new FakeSession({ a: {}, b: {}, c: {} }), inputs())).toEqual([]);
  expect(await kind.refuse!(new FakeSession({ a: {}, b: member, c: {} }), inputs())).toEqual([]);
});

test("the cluster exists if one member reports it, whoever else is down", async () => {
  const live = await kind.read(new FakeSession({ c: member }), inputs());
  expect(live?.inputs).toEqual(inputs());
});

test("the cluster is missing only if every host reports that", async () => {
  expect(await kind.read(new FakeSession({ a: {}, b: {}, c: {} }), inputs())).toBe(undefined);
  await expect(kind.read(new FakeSession({ a: {}, b: {} }), inputs())).rejects.toThrow(
    "c cannot be reached",
  );
});

test("networks of a running cluster are read, and a change is refused", async () => {
  const facts = { ...member, pods: "10.99.0.0/16" };
  const session = new FakeSession({ a: facts, b: {}, c: {} });
  const live = await kind.read(session, inputs());
  expect(live?.inputs.podNetwork).toBe("10.99.0.0/16");
  expect(await kind.refuse!(session, inputs(), live!.inputs)).toEqual([
    "podNetwork (10.99.0.0/16 to 10.40.0.0/16) of a running cluster cannot be changed; declare the running values, or " +
      "destroy the cluster first",
  ]);
  expect(await kind.refuse!(session, inputs("a"), inputs())).toEqual([]);
});

// Broken by: identifying a cluster by its live files, since a single edited one would then stop
// every run.
test("an edited CA file on one control plane is no difference of the cluster", async () => {
  const facts = { ...member, authority: `${own}# evil` };
  const live = await kind.read(new FakeSession({ a: facts, b: {}, c: {} }), inputs());
  expect(live?.inputs).toEqual(inputs());
});

test("a member with another CA is a difference", async () => {
  const facts = { ...member, member: "another", authority: "another" };
  const live = await kind.read(new FakeSession({ a: facts, b: {}, c: {} }), inputs());
  expect(live?.inputs.authority).toBe("another");
});
