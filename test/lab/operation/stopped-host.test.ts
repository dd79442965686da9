/**
 * One host is switched off by a word in the inventory, and on again without it. Nothing can switch
 * the lab's hosts on, so the test is the hand that `up` waits for. Not proved here: outlets.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.lab("fault", "start", "node3");
});

const steps = [
  { op: "update", kind: "croft:host:Machine", name: "node3", fields: ["power"] },
  { op: "update", kind: "croft:kubernetes:Cluster", name: "kubernetes", fields: ["dnsHosts"] },
  { op: "update", kind: "croft:storage:CephCluster", name: "storage", fields: ["flags[0]"] },
];
const ceph = (words: string) =>
  site.on("node1", `cephadm shell -- ceph ${words} --format json 2>/dev/null`);
const pods = () =>
  site.on(
    "workstation",
    "kubectl get pods -A --field-selector spec.nodeName=node3 -o jsonpath='{.items[*].metadata.ownerReferences[0].kind}'",
  );

test("stopped: the preview says what happens, it happens, and nothing is left to do", async () => {
  const document = parseDocument(before);
  document.setIn(["hosts", "node3", "state"], "stopped");
  writeFileSync(inventory, document.toString());
  expect(await site.preview()).toEqual(steps);
  expect(await site.up()).toEqual(steps);
  await expect(site.on("node3", "true")).rejects.toThrow();
  expect(new Set((await pods()).split(" "))).toEqual(new Set(["DaemonSet", "Node"]));
  expect(await ceph("osd dump")).toMatch(/"crush_node_flags":\{"node3":\["noout"\]\}/);
  expect(await site.preview()).toEqual([]);
  await eventually("the page", 60, async () => site.fetch(await site.output("page")));
});

test("without the word, up waits until it is on, and undoes all that", async () => {
  writeFileSync(inventory, before);
  expect(await site.preview()).toEqual(steps);
  const up = site.up();
  // First it has to find the host off.
  await sleep(40_000);
  await site.lab("fault", "start", "node3");
  expect(await up).toEqual(steps);
  expect(await ceph("osd dump")).toContain('"crush_node_flags":{}');
  const cordoned = "kubectl get node node3 -o jsonpath={.spec.unschedulable}";
  expect(await site.on("workstation", cordoned)).toBe("");
  await site.quiet(180);
});
