/**
 * Ports and addresses, with the workstation as a client in the home's network. Not here: a site
 * without balancers.
 */
import { Resolver } from "node:dns/promises";
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { awaitBroker, broker, longestGap, withBroker } from "../support/broker";
import { brokerAnswers } from "../support/mqtt";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const gate = "10.77.0.10";

let site: LabSite;
const kubectl = (args: string) => site.on("workstation", `kubectl ${args}`);

beforeAll(async () => {
  site = await LabSite.open();
  writeFileSync(inventory, withBroker(before));
  // Puts the images into the mirror.
  await site.lab("hosts");
  await site.up();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
  expect(await site.preview()).toEqual([]);
  expect(await kubectl("get services -A -l croft.internal/entrance-of -o name")).toBe("");
  expect(await kubectl("get customresourcedefinitions -o name")).not.toContain("metallb");
  expect([await brokerAnswers(broker.address), await brokerAnswers(gate)]).toEqual([false, false]);
});

test("the broker answers at its own address and through the balancer, and the next preview is empty", async () => {
  await awaitBroker(broker.address);
  await awaitBroker(gate);
  expect(await brokerAnswers("10.77.0.11"), "at a node's own address").toBe(false);
  expect(await site.preview()).toEqual([]);
});

test("any Service of type LoadBalancer gets a free address, also for UDP", async () => {
  await kubectl(
    "-n kube-system expose deployment coredns --name outside --type LoadBalancer --protocol UDP --port 53",
  );
  try {
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers([broker.spare]);
    const ask = () =>
      resolver.resolve4("kubernetes.default.svc.cluster.local").catch(() => undefined);
    expect(await eventually("an answer by UDP", 120, ask)).toEqual(["10.96.0.1"]);
  } finally {
    await kubectl("-n kube-system delete service outside");
  }
});

test("a deleted and an edited Service show in the preview, and are restored", async () => {
  await kubectl("-n mqtt delete service croft-ports-mqtt");
  await kubectl("-n mqtt set selector service croft-address-mqtt app=other");
  expect(await site.preview()).toEqual([
    { op: "update", kind: "croft:ports:Entrances", name: "ports-mqtt", fields: ["state"] },
  ]);
  await site.up();
  await awaitBroker(broker.address);
  await awaitBroker(gate);
});

test("the address leaves a node that is switched off", async () => {
  const seconds = await longestGap(site);
  process.stderr.write(`the longest gap at the broker's address: ${seconds.toFixed(1)} s\n`);
  // Kubernetes itself takes 50 seconds to miss a node. With less than one, it was not the
  // announcer.
  expect(seconds).toBeLessThan(45);
  expect(seconds).toBeGreaterThan(1);
});
