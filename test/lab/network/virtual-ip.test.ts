/**
 * The virtual IP leaves a host that is switched off, and the API answers there again within
 * seconds.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
const address = "10.77.0.5";
const nodes = ["node1", "node2", "node3"];

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  const document = parseDocument(before);
  document.setIn(["kubernetes", "address"], address);
  writeFileSync(inventory, document.toString());
  await site.up();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.up();
  expect(await site.preview()).toEqual([]);
});

const hostsWithIp = async () => {
  const has = `ip -o addr show to ${address} | grep -c . || true`;
  const found = await Promise.all(nodes.map((node) => site.on(node, has)));
  return nodes.filter((_, n) => found[n]?.trim() === "1");
};

test("one host has it, people's kubeconfig leads there, and the next preview is empty", async () => {
  await eventually("the virtual IP", 30, async () => (await hostsWithIp())[0]);
  expect(await hostsWithIp()).toHaveLength(1);
  const asked = `pulumi stack output kubeconfig --show-secrets >"$TMPDIR/croft-address" &&
    kubectl --kubeconfig "$TMPDIR/croft-address" get nodes -o name; rm "$TMPDIR/croft-address"`;
  expect(await site.on("workstation", `export TMPDIR="\${TMPDIR:-/tmp}"; ${asked}`)).toBe(
    nodes.map((node) => `node/${node}\n`).join(""),
  );
  expect(await site.preview()).toEqual([]);
});

test("it leaves a host that is switched off", async () => {
  const [active = "none"] = await hostsWithIp();
  const curl = `curl -skf --max-time 5 https://${address}:6443/readyz || true`;
  const answers = async () => (await site.on("workstation", curl)) || undefined;
  await site.lab("fault", "crash", active);
  const began = Date.now();
  try {
    await eventually("the API", 60, answers);
    process.stderr.write(`the API was back after ${(Date.now() - began) / 1000} s\n`);
    const others = nodes.filter((node) => node !== active);
    const has = `ip -o addr show to ${address} | grep -c . || true`;
    const found = await Promise.all(others.map((node) => site.on(node, has)));
    expect(found.map((line) => line.trim()).sort()).toEqual(["0", "1"]);
  } finally {
    await site.lab("fault", "start", active);
  }
  await site.quiet(600);
});
