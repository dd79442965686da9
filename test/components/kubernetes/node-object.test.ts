/**
 * What is read of a Node and of etcd, and what follows from it. That the API accepts the changes is
 * shown by the lab's tests.
 */
import { expect, test } from "vitest";
import {
  departureFault,
  type EtcdMember,
  parseMembers,
  pauseFault,
} from "#components/kubernetes/live/etcd/etcd";
import {
  labelChanges,
  managedLabels,
  parseNode,
  taintChanges,
} from "#components/kubernetes/live/node/node-object";
import { golden } from "../../support/golden";

test("taints that Kubernetes sets by itself are no difference, a cordon is", () => {
  const node = parseNode(golden("kubernetes/node.json"));
  expect(node.taints).toEqual(["dedicated=ceph:PreferNoSchedule", "maintenance:NoSchedule"]);
  expect(node.schedulable).toBe(false);
  expect(node.kubeletVersion).toBe("v1.36.2");
  expect(node.ready).toBe(true);
  expect(node.since).toEqual(new Date("2026-11-21T03:37:12Z"));
});

// Broken by: leaving out whole namespaces of keys. The node comes back, but never gets a pod again.
test.each(["node.kubernetes.io/out-of-service", "node.cloudprovider.kubernetes.io/shutdown"])(
  "the taint %s, which only a person removes, is a difference",
  (key) => {
    const taints = [{ key, value: "yes", effect: "NoExecute" }];
    expect(parseNode(JSON.stringify({ spec: { taints } })).taints).toEqual([
      `${key}=yes:NoExecute`,
    ]);
  },
);

test("only declared labels are managed, and a missing one is absent, not empty", () => {
  const { labels } = parseNode(golden("kubernetes/node.json"));
  expect(managedLabels(labels, { "node-role.kubernetes.io/worker": "x", zone: "attic" })).toEqual({
    "node-role.kubernetes.io/worker": "",
  });
});

test.each([
  [{}, {}, []],
  [{ a: "1" }, { a: "1" }, []],
  [{ a: "1" }, { a: "2" }, ["a=2"]],
  [{ a: "1", b: "2" }, { b: "2", c: "" }, ["c=", "a-"]],
])("changing labels from %j to %j takes %j", (live, wanted, changes) =>
  expect(labelChanges(live as Record<string, string>, wanted as Record<string, string>)).toEqual(
    changes,
  ),
);

test.each([
  [["a=1:NoSchedule"], ["a=1:NoSchedule"], []],
  // One taint per key and effect: overwritten, not removed.
  [["a=1:NoSchedule"], ["a=2:NoSchedule"], ["a=2:NoSchedule"]],
  [["a=1:NoSchedule"], ["a=1:NoExecute"], ["a=1:NoExecute", "a:NoSchedule-"]],
  [["b:NoSchedule"], [], ["b:NoSchedule-"]],
])("changing taints from %j to %j takes %j", (live, wanted, changes) =>
  expect(taintChanges(live, wanted)).toEqual(changes),
);

test("etcd's members, with IDs that are too large for a number", () =>
  expect(parseMembers(golden("kubernetes/members.json"), "https://10.66.0.12:2379\n")).toEqual([
    { id: "8176371640408671946", name: "node3", learner: false, healthy: false },
    { id: "11441073199887512546", name: "node1", learner: false, healthy: false },
    { id: "14703923089672933432", name: "node2", learner: false, healthy: true },
  ]));

/** "a b! c?": b is down, c is a learner. */
const members = (text: string): EtcdMember[] =>
  text.split(" ").map((word, n) => ({
    id: `${n}`,
    name: word[0]!,
    healthy: !word.endsWith("!"),
    learner: word.endsWith("?"),
  }));

test.each([
  ["a", "a"],
  ["a b", "a"],
  ["a b c", "a"],
  // A dead member may always leave if the others have a majority among themselves.
  ["a! b c", "a"],
  ["a! b c! d e", "a"],
  ["a b c", "x"],
  ["a? b", "a"],
])("of %s, member %s may leave", (text, leaver) =>
  expect(departureFault(members(text), leaver)).toBe(undefined),
);

test.each([
  ["a b!", "a", "0 of 1 remaining members healthy and 1 needed (b down)"],
  ["a b! c", "a", "1 of 2 remaining members healthy and 2 needed (b down)"],
  ["a b! c! d e", "a", "2 of 4 remaining members healthy and 3 needed (b, c down)"],
  ["a b! c?", "a", "0 of 1 remaining members healthy and 1 needed (b down)"],
])("of %s, member %s may not leave", (text, leaver, reason) =>
  expect(departureFault(members(text), leaver)).toBe(
    `etcd would lose its quorum, with ${reason}; bring those back first`,
  ),
);

test.each([
  ["a", "a", undefined],
  // Of two, neither can be spared: a short outage, or no change ever.
  ["a b", "a", undefined],
  ["a b c", "a", undefined],
  ["a b c!", "a", "2 of 3 members must stay healthy (c down)"],
  ["a b! c d e", "a", undefined],
  ["a b! c! d e", "a", "3 of 5 members must stay healthy (b, c down)"],
  ["a b c?", "a", undefined],
])("of %s, member %s may stop briefly unless %s", (text, pausing, reason) =>
  expect(pauseFault(members(text), pausing)).toBe(
    reason && `etcd would lose its quorum: ${reason}; bring those back first`,
  ),
);
