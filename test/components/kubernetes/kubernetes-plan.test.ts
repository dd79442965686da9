/**
 * A site's cluster, and the files that its nodes get. That hosts work with them is shown by the
 * lab's tests.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { clusterArtifactFaults } from "#components/kubernetes/artifacts";
import { planCluster } from "#components/kubernetes/plan";
import { renderContainerd } from "#components/kubernetes/render-containerd";
import { renderKubeadm } from "#components/kubernetes/render-kubeadm";
import { renderKubeconfig } from "#components/kubernetes/render-kubeconfig";
import { everyArtifact } from "../../support/artifacts";
import { golden } from "../../support/golden";
import { host, nodes, smallSite } from "../../support/site";
import { cachedTool } from "../../support/toolchain";
import { has } from "../../support/prerequisites";

const site = smallSite();
const plan = planCluster(site)!;

test("without a kubernetes section there is no cluster", () => {
  const { kubernetes, ...without } = site;
  expect(kubernetes).not.toBe(undefined);
  expect(planCluster(without)).toBe(undefined);
});

test("certificates hold the API's name and the balancers, so one more control plane changes none of them", () => {
  const names = ["10.9.8.11", "10.9.8.12", "192.0.2.11", "192.0.2.12", "api.small.internal"];
  expect(plan.certificateNames).toEqual(names);
  const larger = smallSite({ hosts: [...site.hosts, ...nodes("node3")] });
  expect(planCluster(larger)!.certificateNames).toEqual(names);
});

test("without balancers, certificates hold the control planes' own addresses", () =>
  expect(planCluster(smallSite({ hosts: nodes("a", "b") }))!.certificateNames).toEqual([
    "192.0.2.21",
    "192.0.2.22",
    "api.small.internal",
  ]));

// Broken by: leaving the control plane's label to kubeadm, which sets it only once.
test.each([
  [["control-plane"], ["node-role.kubernetes.io/control-plane:NoSchedule"]],
  [["control-plane", "worker"], []],
  [["control-plane", "storage", "worker"], []],
] as const)(
  "a control plane with the roles %j has them as labels, and the taints %j",
  (roles, taints) => {
    const [node] = planCluster(smallSite({ hosts: [host("a", 21, roles)] }))!.controlPlanes;
    const labels = Object.fromEntries(roles.map((role) => [`node-role.kubernetes.io/${role}`, ""]));
    const reservedMiB = roles.some((role) => role === "storage") ? 1408 : 384;
    expect(node).toEqual({ name: "a", address: "10.9.8.21", reservedMiB, taints, labels });
  },
);

// Broken by: adding the role's taint to a declared one. The API accepts one per key and effect.
test.each([
  "node-role.kubernetes.io/control-plane:NoSchedule",
  "node-role.kubernetes.io/control-plane=only:NoSchedule",
])("a control plane has its taint only once, even if it is also declared: %s", (taint) => {
  const written = { ...host("a", 21, ["control-plane"]), taints: [taint] };
  expect(planCluster(smallSite({ hosts: [written] }))!.controlPlanes[0]?.taints).toEqual([taint]);
});

test("CoreDNS gets a replica for each node that is on, whatever its taints", () => {
  const hosts = [
    {
      ...host("a", 21, ["control-plane"]),
      taints: ["node-role.kubernetes.io/control-plane:NoSchedule"],
    },
    { ...host("b", 22, ["worker"]), taints: ["gpu=yes:NoSchedule", "gpu:NoExecute"] },
    { ...host("c", 23, ["worker"]), taints: ["camera:NoSchedule"] },
    { ...host("d", 24, ["worker"]), state: "offline" as const },
    host("e", 25, ["load-balancer"]),
  ];
  expect(planCluster(smallSite({ hosts }))).toMatchObject({
    dnsHosts: 3,
    dnsTolerations: ["camera", "gpu"],
  });
});

test("kubeadm's configuration for node1", () =>
  expect(renderKubeadm(plan, plan.controlPlanes[0]!)).toBe(
    golden("kubernetes/node1.kubeadm.yaml"),
  ));

test("kubeadm's configuration sets the etcd version if kubeadm's default is older", () => {
  const later = smallSite({ kubernetes: { ...site.kubernetes!, version: "v1.36.8" } });
  const expected = golden("kubernetes/node1.kubeadm.yaml")
    .replace("v1.36.2", "v1.36.8")
    .replace("  local:\n", "  local:\n    imageTag: 3.6.16-0\n");
  expect(renderKubeadm(planCluster(later)!, plan.controlPlanes[0]!)).toBe(expected);
});

const kubeadm = cachedTool("kubeadm");

test.runIf(has("kubeadm"))("kubeadm's own validation accepts it", () => {
  const file = join(mkdtempSync(join(tmpdir(), "croft-kubeadm-")), "kubeadm.yaml");
  writeFileSync(file, renderKubeadm(plan, plan.controlPlanes[1]!));
  expect(String(execFileSync(kubeadm!, ["config", "validate", "--config", file]))).toBe("ok\n");
});

test("containerd's configuration", () =>
  expect(renderContainerd("registry.k8s.io/pause:3.10.2")).toBe(
    golden("kubernetes/containerd.toml"),
  ));

test("a kubeconfig has each given value in its place", () => {
  const facts = {
    cluster: "small",
    server: "https://192.0.2.1:6443",
    authority: "A",
    certificate: "C",
    key: "K",
  };
  const named = parse(renderKubeconfig({ ...facts, serverName: "api.small.internal" })) as object;
  expect(named).toMatchObject({
    clusters: [{ cluster: { "tls-server-name": "api.small.internal" } }],
  });
  expect(parse(renderKubeconfig(facts))).toMatchObject({
    clusters: [
      {
        name: "small",
        cluster: { server: "https://192.0.2.1:6443", "certificate-authority-data": "QQ==" },
      },
    ],
    users: [
      { name: "small", user: { "client-certificate-data": "Qw==", "client-key-data": "Sw==" } },
    ],
    "current-context": "small",
  });
});

test("a version other than the artifacts' and a missing hash are reported together", () => {
  const other = smallSite({ kubernetes: { ...site.kubernetes!, version: "v1.35.3" } });
  const { catalogue, lock } = everyArtifact();
  const faults = clusterArtifactFaults(other, {
    catalogue,
    lock: lock.filter((row) => row.name !== "kubelet"),
  });
  expect(faults.map(({ path, reason }) => `${path}: ${reason}`)).toEqual([
    "kubernetes.version: is v1.35.3, but the artifacts are v1.36.2",
    'artifacts.kubelet/1.36.2/amd64: has no hash in the lock file; add it with "npx croft lock"',
  ]);
});
