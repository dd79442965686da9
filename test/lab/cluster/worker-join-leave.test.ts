/**
 * A worker joins, the engine is killed meanwhile, the next run completes the join, and the worker
 * leaves. Not proved here: a host that dies while it leaves.
 */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { playRound } from "../support/round";
import { LabSite } from "../support/site";
import type { Step } from "../support/steps";
import { workerTamperings } from "../support/tamperings/worker";
import { withWorker } from "../support/worker";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await site.lab("hosts");
});

/** Steps for other resources than the new host's. Each must be a known one that names it. */
const elsewhere = (steps: readonly Step[]): string[] =>
  steps
    .filter((step) => !step.name.includes("node4"))
    .map((step) => `${step.op} ${step.name} ${step.fields.join()}`)
    .sort();

const others = ["gate", "node1", "node2", "node3"];
const edges = [
  "update kubernetes dnsHosts",
  ...others.map((host) => `update ${host}-hosts content`),
  ...[...others, "laptop"].map((member) => `update mesh-${member} hosts.node4`),
].sort();

const nodes = async (): Promise<string[]> => {
  const { stdout } = await site.run("kubectl", ["get", "nodes", "--no-headers"]);
  return stdout
    .trim()
    .split("\n")
    .map((line) => line.split(/\s+/).slice(0, 2).join(" "));
};

test("adding node4 shows its own resources, the hosts files that name it, and the members it has to know", async () => {
  writeFileSync(inventory, withWorker(before));
  await site.lab("hosts");
  const steps = await site.preview();
  expect(elsewhere(steps)).toEqual(edges);
  expect(steps.some((step) => step.op === "delete" || step.op === "replace")).toBe(false);
});

test("if the engine is killed halfway, the next run completes the site", async () => {
  const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], {
    env: site.environment,
    stdio: "ignore",
  });
  const ended = new Promise((resolve) => engine.once("exit", resolve));
  await site.on("node4", "timeout 300 sh -c 'until command -v kubeadm; do sleep 0.2; done'");
  expect(engine.exitCode, "the run must still be under way").toBeNull();
  engine.kill("SIGKILL");
  await ended;
  expect((await site.run("pulumi", ["cancel", "--yes"])).code).toBe(0);
  await site.up();
  expect(await nodes()).toEqual(["node1 Ready", "node2 Ready", "node3 Ready", "node4 Ready"]);
  expect(await site.preview()).toEqual([]);
});

test.each(workerTamperings)(
  "$title is shown, and repaired without other changes",
  async (tampering) => {
    await playRound(site, [tampering]);
  },
);

/** A volume of the node, in which a process of the host works. */
const volume = "/var/lib/kubelet/volume";

test("removing node4 deletes only its own resources, and leaves no trace on the others", async () => {
  writeFileSync(inventory, before);
  const steps = await site.preview();
  expect(elsewhere(steps)).toEqual(edges);
  expect(new Set(steps.filter((step) => step.name.includes("node4")).map((s) => s.op))).toEqual(
    new Set(["delete"]),
  );
  await site.on(
    "node4",
    `mkdir -p /srv/kept ${volume} && echo data >/srv/kept/file && mount --bind /srv/kept ${volume} && ` +
      `systemd-run -q --unit=volume-user --working-directory=${volume} sleep infinity`,
  );
  await site.up();
  expect(await site.on("node4", "systemctl stop volume-user; cat /srv/kept/file")).toContain(
    "data",
  );
  expect(await nodes()).toEqual(["node1 Ready", "node2 Ready", "node3 Ready"]);
  expect(await site.on("node1", "wg show wg0 allowed-ips")).not.toContain("10.66.0.14");
  expect(await site.on("gate", "cat /etc/haproxy/haproxy.cfg")).not.toContain("node4");
  expect(
    await site.on("node4", "find /etc/kubernetes /etc/wireguard -mindepth 1 2>/dev/null; true"),
  ).toBe("");
  expect(await site.preview()).toEqual([]);
});
