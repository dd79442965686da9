/**
 * A hardened site on old versions is taken to those of new sites, and then to the next minor
 * version of Kubernetes, by edits of its inventory alone. Each preview shows the steps, and the web
 * app is loaded twice a second all the while. Run this by itself, without a lab or on one with the
 * old versions, and take the lab down afterwards: Kubernetes cannot be downgraded. Each step prints
 * figures for docs/developers/benchmarks.md. Not proved here: an interrupted upgrade.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { clusterImagesOf } from "#artifacts/versions";
import { printFigures } from "#bench/figures";
import { expectAllEncrypted, flagsOf } from "../support/hardening";
import { nodes } from "../support/served";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");

/** Versions as the inventory states them. */
interface Stated {
  readonly version: string;
  readonly containerd: string;
}
const old: Stated = { version: "v1.36.2", containerd: "2.2.0" };
const today: Stated = { version: "v1.36.8", containerd: "2.3.9" };
const next: Stated = { ...today, version: "v1.37.3" };

function declare(stated: Stated): void {
  const lines = Object.entries(stated).map(([key, value]) => `  ${key}: ${value}\n`);
  const section = /(?<=^kubernetes:\n)( {2}(version|containerd): .*\n)+/m;
  writeFileSync(inventory, before.replace(section, lines.join("")));
}

let site: LabSite;
beforeAll(async () => {
  declare(old);
  site = await LabSite.open().catch(() => LabSite.raise("lab"));
});
afterAll(() => writeFileSync(inventory, before));

test.each([
  ["a patch release", old, today],
  ["the next minor version", today, next],
])(
  "one up takes all nodes to %s, one after another, and the web app stays up",
  async (step, from, to) => {
    declare(from);
    expect(await site.preview(), "the site must stand on the versions before").toEqual([]);
    declare(to);
    await site.lab("hosts");

    const rows = nodes.flatMap((node) => [
      `create croft:host:Artifact kubernetes-${node}-${to.version}`,
      `delete croft:host:Artifact kubernetes-${node}-${from.version}`,
      `update croft:kubernetes:Images kubernetes-${node}`,
      `update croft:kubernetes:ControlPlane kubernetes-${node}`,
      ...(from.containerd === to.containerd
        ? []
        : [
            `update croft:host:Artifact kubernetes-${node}-containerd`,
            `update croft:host:Service kubernetes-${node}-containerd`,
          ]),
    ]);
    const steps = await site.preview();
    expect(steps.map(({ op, kind, name }) => `${op} ${kind} ${name}`).sort()).toEqual(rows.sort());

    const { seconds, gap, lost, loads, away, cordoned } = await watched(() => site.up());
    const summary = `${step}: ${seconds.toFixed(0)} s, longest gap ${gap.toFixed(1)} s, ${lost} of ${loads} loads lost, pods away for ${away.toFixed(1)} s`;
    process.stderr.write(`${summary}\n`);
    printFigures(`Kubernetes ${from.version} to ${to.version}`, [
      ["seconds", seconds],
      ["longest gap between two responses", gap],
      ["failed requests, against all", lost, loads],
    ]);
    expect(cordoned).toBe(1);
    expect(away, summary).toBeLessThan(5);

    const { stdout } = await site.run("kubectl", ["get", "nodes", "--no-headers"]);
    expect(stdout.split("\n").filter((line) => line.includes(` ${to.version}`))).toHaveLength(3);
    const images = "grep -h image: /etc/kubernetes/manifests/*.yaml";
    for (const node of nodes)
      expect((await site.on(node, images)).match(/:[v\d.-]+$/gm)).toEqual([
        `:${clusterImagesOf(to.version)!.etcdImage}`,
        ...Array<string>(3).fill(`:${to.version}`),
      ]);
    // kubeadm has written each manifest anew.
    for (const node of nodes)
      expect(await flagsOf(site, node, "kube-apiserver")).toMatchObject({
        profiling: "false",
        "audit-log-path": expect.stringContaining("/"),
        "encryption-provider-config": expect.stringContaining("/"),
      });
    await site.on(
      "workstation",
      `kubectl create secret generic after-${to.version} --from-literal a=b`,
    );
    await expectAllEncrypted(site, "node1");
    // It has also reset the Deployment and the Service of CoreDNS.
    const dns = (query: string) => site.on("workstation", `kubectl -n kube-system get ${query}`);
    expect(await dns("service kube-dns -o jsonpath={.spec.trafficDistribution}")).toBe(
      "PreferSameNode",
    );
    await expect
      .poll(
        () =>
          dns(
            "pods -l k8s-app=kube-dns --sort-by .spec.nodeName -o 'jsonpath={.items[*].spec.nodeName}'",
          ),
        { timeout: 120_000 },
      )
      .toBe(nodes.join(" "));
    expect(await site.preview()).toEqual([]);
  },
  3_600_000,
);

test("the previous version is refused before anything is changed", async () => {
  declare(today);
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain("Kubernetes cannot be downgraded");
});

/**
 * Loads the web app and polls its pods twice a second, and counts cordoned nodes, until the work is
 * done.
 */
async function watched(work: () => Promise<unknown>) {
  const page = await site.output("page");
  const begin = Date.now();
  // The web app writes to Ceph at each load, one after another, and counts a visitor who has left
  // too. Visitors who leave early and come back would thus keep a busy lab's web app from ever
  // answering.
  const loads = every500Milliseconds(() => site.fetch(page, 30));
  const pods = every500Milliseconds(() => site.fetch(new URL("readyz", page).href));
  let [cordoned, done] = [0, false];
  const counting = (async () => {
    while (!done) {
      // An API that does not answer in time says nothing about the nodes.
      const ask = ["get", "nodes", "--no-headers", "--request-timeout=5s"];
      const { stdout } = await site.run("kubectl", ask);
      cordoned = Math.max(cordoned, stdout.split("SchedulingDisabled").length - 1);
    }
  })();
  try {
    await work();
  } finally {
    done = true;
    await counting;
  }
  const seconds = (Date.now() - begin) / 1000;
  return { seconds, cordoned, ...(await loads()), away: (await pods()).gap };
}

/**
 * @returns stops it, and reports the longest outage in seconds, and how many requests were sent and
 * lost
 */
function every500Milliseconds(ask: () => Promise<string | undefined>) {
  const answered = [Date.now()];
  const loads: Promise<void>[] = [];
  // Without a limit, a disk that needs more than half a second for a load would fall behind for
  // good.
  let underway = 0;
  const load = async () => {
    const at = Date.now();
    underway++;
    if ((await ask()) !== undefined) answered.push(at);
    underway--;
  };
  const timer = setInterval(() => {
    if (underway < 4) loads.push(load());
  }, 500);
  return async () => {
    clearInterval(timer);
    await Promise.all(loads);
    const times = [...answered.sort((a, b) => a - b), Date.now()];
    const gap = Math.max(...times.slice(1).map((time, n) => time - times[n]!)) / 1000;
    return { gap, loads: loads.length, lost: loads.length - (answered.length - 1) };
  };
}
