/**
 * When a repaired control plane may stay unhealthy until later in the run, and when its etcd member
 * is recreated. That etcd then comes back is shown on machines.
 */
import { expect, test } from "vitest";
import { isOutage, rejoinEtcd } from "#components/kubernetes/kinds/control-plane/gate";
import { golden } from "../../support/golden";
import { FakeSession } from "./fake-session";
import { controlPlaneInputs, others } from "./node-inputs";

const runs = { runs: "yes" };

// Broken by: waiting for this one in any case. If two have lost etcd, the first would wait forever
// for the second.
test.each([
  ["only one of three runs", { node1: {}, node2: {}, node3: runs }, true],
  ["another cannot be reached", { node1: {}, node3: runs }, true],
  ["a majority runs, so the fault is its own", { node1: runs, node2: {}, node3: runs }, false],
  ["it does not run itself", { node1: {}, node2: {}, node3: {} }, false],
])("outage or not: %s", async (_, hosts, outage) => {
  expect(await isOutage(new FakeSession(hosts), controlPlaneInputs)).toBe(outage);
});

const fatal = { fatal_error: "permanently removed from the cluster\n" };
const serving = {
  member: "yes",
  ready: "yes",
  token: "t",
  list: golden("kubernetes/members.json"),
};

// Broken by: discarding data that the others do not have, or the data of a member that is only
// slow.
test.each([
  ["it cannot start with its data", fatal, others, ["node1", "node3", "node1"]],
  ["it is only slow", {}, others, []],
  ["the others have no quorum", fatal, "https://10.66.0.11:2379\n", []],
])("whether an etcd member is recreated: %s", async (_, node3, stdout, hosts) => {
  const session = new FakeSession({ node1: { ...serving, stdout }, node2: {}, node3 });
  await rejoinEtcd(session, controlPlaneInputs);
  expect(session.ran.map(({ host }) => host)).toEqual(hosts);
});

// Broken by: waiting for a promotion that nobody requests.
test("a member that was left a learner is promoted", async () => {
  const json = JSON.parse(serving.list) as { members: { name: string; isLearner?: boolean }[] };
  for (const member of json.members) if (member.name === "node3") member.isLearner = true;
  const list = JSON.stringify(json);
  const session = new FakeSession({
    node1: { ...serving, list, stdout: others },
    node2: {},
    node3: {},
  });
  await rejoinEtcd(session, controlPlaneInputs);
  expect(session.ran.map(({ host, script }) => [host, script.vars])).toEqual([
    ["node1", { id: "8176371640408671946" }],
  ]);
});
