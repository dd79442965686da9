/**
 * What a node reserves, who goes first, and the inotify limits. A real eviction is in
 * test/lab/cluster/memory-and-old-state.
 */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { planHost } from "#components/host/plan";
import { fullNodeWarnings } from "#components/kubernetes/live/node/memory";
import { planCluster } from "#components/kubernetes/plan";
import { renderKubeletFiles, renderKubeletUnit } from "#components/kubernetes/render-kubelet";
import { evictionMiB, reservedMemoryMiB } from "#components/kubernetes/reserved-memory";
import { layers } from "#components/layers";
import type { Role } from "#inventory/site";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { FakeSession } from "./fake-session";
import { nodeInputs } from "./node-inputs";
import { StandInHost } from "./stand-in-host";

const site = siteOf(stackDocument("pi"));
const node = planCluster(site)!.workers[0]!;

test.each<[Role[], number]>([
  [["worker"], 1361],
  [["control-plane"], 1361],
  [["worker", "monitoring"], 1105],
  [["worker", "storage"], 337],
])("a Raspberry Pi with 2 GB as %j has %i MiB for pods", (roles, allocatable) =>
  expect(1845 - reservedMemoryMiB({ roles }) - evictionMiB).toBe(allocatable),
);

// Broken by: reserving more than the preview demands of a machine. Its kubelet would not start.
test.each(["pi", "trio", "towers"])("the smallest machines for %s have room for pods", (stack) => {
  const site = siteOf(stackDocument(stack));
  for (const host of site.hosts) {
    const { clusterNode, minimumMemoryMiB } = planHost(layers, site, host);
    if (clusterNode)
      expect(minimumMemoryMiB - reservedMemoryMiB(host) - evictionMiB).toBeGreaterThan(256);
  }
});

test("another reservation restarts the kubelet", () => {
  expect(Object.values(renderKubeletFiles(120, 640))[0]).toContain(
    "systemReserved:\n  memory: 640Mi\n",
  );
  expect(renderKubeletUnit({ ...node, reservedMiB: 640 }, 120)).not.toBe(
    renderKubeletUnit(node, 120),
  );
});

test("the kubelet's unit raises a low inotify limit, and keeps a higher one", () => {
  const script = renderKubeletFiles(120, 384)["/usr/local/lib/croft/raise-limit.sh"]!;
  const host = new StandInHost(
    {},
    { "croft/raise-limit.sh": script, max_user_instances: "128\n", max_user_watches: "2000000\n" },
  );
  for (const [, line] of renderKubeletUnit(node, 120).matchAll(/^ExecStartPre=-(.*inotify.*)/gm))
    execFileSync("sh", ["-c", host.moved(line!).replace(/\/proc\S*inotify/, host.folder)]);
  expect([host.text("max_user_instances"), host.text("max_user_watches")]).toEqual([
    "8192\n",
    "2000000\n",
  ]);
});

test.each([
  ["1Gi 337Mi ", undefined],
  ["1Gi 337Mi 1", "1362"],
  ["1288490188800m 500M 1e9 1024Ki", "2661"],
  [" ", undefined],
])(
  "before a kubelet with 1361 MiB restarts, requests of %j are too many: %s",
  async (requests, sum) => {
    const session = new FakeSession({
      [nodeInputs.access.host]: { requests, total_kib: String(1845 * 1024) },
    });
    expect(await fullNodeWarnings(session, nodeInputs, { ...nodeInputs, unit: "older" })).toEqual(
      sum ? [expect.stringContaining(`request ${sum} MiB of memory, but only 1361 MiB`)] : [],
    );
    expect(await fullNodeWarnings(session, nodeInputs, nodeInputs)).toEqual([]);
  },
);

test("every workload of the platform ranks above applications", async () => {
  const document = stackDocument("pi");
  const { resources } = await recordingOf({
    ...document,
    kubernetes: { ...(document["kubernetes"] as object), metricsServer: true },
    monitoring: { ...(document["monitoring"] as object), logs: {} },
    // No application depends on it.
    web: { ...(document["web"] as object), startPage: false },
  });
  const podsIn = (
    value: unknown,
  ): { containers: { name: string }[]; priorityClassName?: string }[] => {
    if (typeof value === "string" && value.includes("containers:")) return podsIn(parse(value));
    if (typeof value !== "object" || value === null) return [];
    return "containers" in value ? [value as never] : Object.values(value).flatMap(podsIn);
  };
  const pods = podsIn(resources.filter(({ type }) => /:(Addon|DaemonSet|Deployment)$/.test(type)));
  expect(
    Object.fromEntries(pods.map((pod) => [pod.containers[0]!.name, pod.priorityClassName])),
  ).toEqual({
    "kube-flannel": "system-node-critical",
    "kube-network-policies": "system-node-critical",
    speaker: "system-node-critical",
    traefik: "system-node-critical",
    vlagent: "system-node-critical",
    controller: "system-cluster-critical",
    "metrics-server": "system-cluster-critical",
    provisioner: "system-cluster-critical",
  });
});
