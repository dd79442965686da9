/**
 * The owner's options and hardening, rolled out over three control planes while clients use them.
 * Each test continues where the one before has ended. Not proved here: several workers, which take
 * turns in test/components/kubernetes/options.test.ts.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { expectAllEncrypted, flagsOf, kubectlOn, podCapacities } from "../support/hardening";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const original = readFileSync(inventory, "utf8");
const nodes = ["node1", "node2", "node3"];
const patiently = { timeout: 120_000, interval: 2000 };

function declare(fields: object): void {
  const document = parseDocument(original);
  for (const [field, value] of Object.entries(fields)) document.setIn(["kubernetes", field], value);
  writeFileSync(inventory, String(document));
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});
afterAll(() => writeFileSync(inventory, original));

const processesOn = (host: string) => site.on(host, "pidof kubelet kube-apiserver");

async function expectUndone(fields: object, message: RegExp): Promise<void> {
  const others = () => Promise.all(nodes.slice(1).map(processesOn));
  const before = await others();
  declare(fields);
  const { code, output } = await site.tryUp();
  expect(code).not.toBe(0);
  expect(output).toMatch(message);
  expect(await others()).toEqual(before);
  expect(await kubectlOn(site, "node1", "get --raw /readyz")).toBe("ok");
  await site.on("node1", "curl -sf http://localhost:10248/healthz");
}

test("a flag that the API server does not know is undone on the first node", () =>
  expectUndone(
    { apiServerArgs: { "oidc-issuer": "https://id.example.org" } },
    /former one is restored.*kubernetes.apiServerArgs.*unknown flag: --oidc-issuer/,
  ));

test("so is a value that the kubelet rejects", () =>
  expectUndone(
    { kubeletConfig: { imageGCHighThresholdPercent: 200 } },
    /former one is restored.*kubernetes.kubeletConfig.*imageGCHighThresholdPercent/,
  ));

// Broken by: leaving it to the kubelet, which ignores it.
test("a misspelt field of the kubelet is refused", () =>
  expectUndone(
    { kubeletConfig: { maxPod: 200 } },
    /kubeletConfig is invalid.*unknown field "maxPod"/,
  ));

/** Runs `pulumi up` while a client asks the load balancer for the web app, and for a Secret. */
async function upWithoutDowntime(): Promise<void> {
  const page = await site.output("page");
  const isServed = async () =>
    (await site.fetch(page, 20)) !== undefined &&
    (await site.run("kubectl", ["--request-timeout=20s", "get", "secrets", "-A"])).code === 0;
  const answers: boolean[] = [];
  let isDone = false;
  const up = site.up().finally(() => (isDone = true));
  const poll = async () => {
    for (; !isDone; await sleep(2000)) answers.push(await isServed());
  };
  await Promise.all([up, poll()]);
  console.log(`${answers.filter(Boolean).length} of ${answers.length} polls were answered`);
  expect(answers.length).toBeGreaterThan(10);
  // The load balancer needs a few seconds to notice a server that is going down, so a single
  // request may fail.
  expect(answers.map(Number).join("")).not.toContain("00");
}

test("valid options reach every node, and hardening can be removed", async () => {
  const apiServerArgs = { "oidc-issuer-url": "https://localhost:1", "oidc-client-id": "on" };
  declare({ hardened: false, apiServerArgs, kubeletConfig: { maxPods: 200 } });
  await upWithoutDowntime();
  for (const node of nodes)
    expect(await flagsOf(site, node, "kube-apiserver")).toMatchObject(apiServerArgs);
  await expect.poll(() => podCapacities(site, "node1"), patiently).toBe("200 200 200");
  await kubectlOn(site, "node1", "create secret generic plain --from-literal=a=b");
});

test("a running cluster is hardened without downtime, and options can be removed", async () => {
  writeFileSync(inventory, original);
  await upWithoutDowntime();
  await expectAllEncrypted(site, "node2");
  for (const node of nodes) {
    expect(await flagsOf(site, node, "kube-apiserver")).not.toHaveProperty("oidc-client-id");
    expect(await kubectlOn(site, node, "get secret plain -o jsonpath={.data.a}")).toBe(btoa("b"));
  }
  await expect.poll(() => podCapacities(site, "node1"), patiently).toBe("110 110 110");
  await kubectlOn(site, "node1", "delete secret plain");
  await site.quiet(120);
});
