/** When a node counts as working. */
import { expect, test } from "vitest";
import { liveNode } from "#components/kubernetes/live/node/node-read";
import { awaitNode } from "#components/kubernetes/live/node/repairing";
import { golden } from "../../support/golden";
import { FakeSession } from "./fake-session";
import { nodeInputs } from "./node-inputs";

const node = `${golden("kubernetes/node.json")}\n200`;
const serving = { ready: true, seconds: -1 };
const waits = (facts: Record<string, string>, options = serving) =>
  awaitNode(new FakeSession({ node3: facts }), nodeInputs, "10.66.0.11:6443", options);

test("a node that is Ready and has its pod network", async () => {
  await waits({ node, network: "network", subnets: "10.244.1.1/24" });
});

// Broken by: trusting a node that is Ready because flannel's first container has run, while the
// second one fails.
test.each([
  ["flannel is not up yet", { node }],
  ["flannel is not up yet", { node, network: "network", subnets: "10.244.7.1/24" }],
  ["not Ready", { node: node.replaceAll('"True"', '"False"'), network: "network" }],
  ["not v1.36.2 yet", { node: node.replace("v1.36.2", "v1.35.1"), network: "network" }],
  ["its Node object is missing", { node: "{}\n404", network: "network" }],
])("a node does not count: %s", async (unmet, facts) => {
  await expect(waits(facts)).rejects.toThrow(` s: ${unmet}`);
});

// Broken by: trusting the API, which still takes a node for Ready whose kubelet has just exited; or
// continuing to wait for one that is crash-looping.
test("a kubelet that does not stay up is named with its last log lines", async () => {
  const facts = { node, network: "network", ended: "the kubelet does not run: no such file" };
  await expect(waits(facts)).rejects.toThrow(" s: the kubelet does not run: no such file");
  const patient = { ready: true, seconds: 60 };
  await expect(waits({ ...facts, permanent_failure: "yes" }, patient)).rejects.toThrow(
    /^node3: the kubelet does not run: no such file$/,
  );
});

test("if the node only has to exist, nothing else is checked", async () => {
  await waits({ node }, { ready: false, seconds: -1 });
});

// Broken by: not comparing flannel's file with the Node. If the node got another network, its pods
// are cut off from the others.
test.each([
  ["10.244.1.1/24", "network"],
  ["10.244.7.1/24", "[flannel serves 10.244.7.1/24, not 10.244.1.1/24]"],
  ["", "network"],
])("flannel's subnets %s show as %s", (subnets, shown) => {
  const answer = { code: 0, stdout: "", stderr: "", facts: { node, network: "network", subnets } };
  expect(liveNode(nodeInputs, answer).network).toBe(shown);
});
