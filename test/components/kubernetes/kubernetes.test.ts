/** The cluster's part of the graph. That hosts come up as declared is shown by the lab's tests. */
import { expect, test } from "vitest";
import type { Site } from "#inventory/site";
import { isUnknown } from "#provider/grpc/sentinels";
import { everyArtifact } from "../../support/artifacts";
import { datacentreOf } from "../../support/datacentre";
import { difference, unordered } from "../../support/graph";
import { pem } from "../../support/mocks";
import { record } from "../../support/record";
import { host, nodes, smallSite } from "../../support/site";

const site = smallSite();
const graph = (of: Site = site) => {
  const artifacts = everyArtifact(of);
  return record(() => void datacentreOf("small", { site: of, artifacts }));
};

const controlPlane = "croft:kubernetes:ControlPlane";

// Broken by: making control planes depend only on the cluster.
test("no two control planes are changed at once", async () => {
  const { resources } = await graph(smallSite({ hosts: nodes("a", "b", "c", "d", "e") }));
  const groups = resources.filter((r) => r.type === controlPlane).map((r) => [r]);
  expect(groups.length).toBe(5);
  expect(unordered(resources, groups)).toEqual([]);
});

// Broken by: making each worker wait for the one before it.
test("workers join in parallel, after all control planes and flannel", async () => {
  const workers = ["w1", "w2"].map((name, n) => host(name, 41 + n, ["worker"]));
  const { resources } = await graph(smallSite({ hosts: [...nodes("a", "b", "c"), ...workers] }));
  const groups = resources.filter((r) => r.type === "croft:kubernetes:Worker").map((r) => [r]);
  expect(unordered(resources, groups).length).toBe(1);
  for (const [worker] of groups)
    expect(worker!.dependsOn.filter((d) => d.startsWith("croft:kubernetes"))).toEqual([
      "croft:kubernetes:Addon kubernetes-flannel",
      `${controlPlane} kubernetes-a`,
      `${controlPlane} kubernetes-b`,
      `${controlPlane} kubernetes-c`,
      `croft:kubernetes:Images ${worker!.name}`,
    ]);
});

// Broken by: pulling half a gigabyte of control plane images onto every worker.
test("a node pulls only the images of its own pods, with the lock file's digests", async () => {
  const worker = host("w1", 41, ["worker"]);
  const { lookUp } = await graph(smallSite({ hosts: [...nodes("a", "b", "c"), worker] }));
  const images = (node: string) =>
    lookUp("croft:kubernetes:Images", `kubernetes-${node}`).inputs["images"] as Record<
      string,
      string
    >;
  const names = (node: string) =>
    Object.keys(images(node)).map((reference) => /([^/]+):[^:]+$/.exec(reference)?.[1]);
  const served = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
  expect(names("w1").sort()).toEqual(["coredns", "flannel", "kube-proxy", "pause"]);
  expect(names("a").sort()).toEqual([...names("w1"), ...served].sort());
  const { lock } = everyArtifact(site);
  const locked = names("a").map(
    (name) => lock.find((row) => row.name === name && row.architecture === "amd64")?.sha256,
  );
  expect(Object.values(images("a"))).toEqual(locked);
});

// Broken by: control planes that do not depend on the balancers' servers.
test("a control plane is removed before its mesh peers and balancer servers", async () => {
  const { dependsOn } = (await graph()).lookUp(controlPlane, "kubernetes-node2");
  expect(dependsOn.filter((d) => /Server|MeshPeer|ControlPlane/.test(d))).toEqual([
    `${controlPlane} kubernetes-node1`,
    "croft:loadbalancer:Server balancer-gate1.api.node2",
    "croft:loadbalancer:Server balancer-gate1.release-page.node2",
    "croft:loadbalancer:Server balancer-gate2.api.node2",
    "croft:loadbalancer:Server balancer-gate2.release-page.node2",
    "croft:mesh:MeshPeer mesh-node1",
    "croft:mesh:MeshPeer mesh-node2",
  ]);
});

test("certificate authorities are secret, and no plain input has a private key", async () => {
  const recording = await graph();
  const cluster = recording.lookUp("croft:kubernetes:Cluster", "kubernetes");
  const member = recording.lookUp(controlPlane, "kubernetes-node1");
  expect(cluster.secrets).toEqual(["authorities"]);
  expect(member.secrets).toEqual(["authorities"]);
  expect(Object.keys(member.inputs["authorities"] as object).sort()).toEqual([
    "audit-policy.yaml",
    "ca.crt",
    "ca.key",
    "decrypting.conf",
    "encrypting.conf",
    "etcd/ca.crt",
    "etcd/ca.key",
    "front-proxy-ca.crt",
    "front-proxy-ca.key",
    "sa.key",
    "sa.pub",
  ]);
  const open = recording.resources
    .filter((r) => r.type.startsWith("croft:"))
    .map((r) =>
      JSON.stringify(
        Object.entries(r.inputs).filter(([key]) => !r.secrets.includes(key.split(".")[0]!)),
      ),
    );
  expect(open.filter((text) => text.includes("PRIVATE KEY"))).toEqual([]);
});

// Broken by: giving one of these certificates a renewal window of its own.
test("administrators' certificates are renewed in their last 450 days, CAs never automatically", async () => {
  const { resources } = await graph();
  const early = resources
    .filter((r) => /Cert$/.test(r.type))
    .map((r) => [r.name, r.inputs["validityPeriodHours"], r.inputs["earlyRenewalHours"]]);
  expect(early.sort()).toEqual([
    ["kubernetes-administrator", 820 * 24, 450 * 24],
    ["kubernetes-ca", 87600, undefined],
    ["kubernetes-etcd", 87600, undefined],
    ["kubernetes-front-proxy", 87600, undefined],
    ["kubernetes-super-administrator", 820 * 24, 450 * 24],
  ]);
});

// Broken by: using one identity for both. People's must be revocable, and Croft must repair a
// cluster that revoked it.
test("releases are managed as super-administrator, and people get an administrator's kubeconfig", async () => {
  const artifacts = everyArtifact(site);
  const datacentre = () => datacentreOf("small", { site, artifacts }).outputs;
  const { lookUp, outputs } = await record(datacentre);
  const subject = (name: string) =>
    lookUp("tls:index/certRequest:CertRequest", name).inputs["subject"];
  const holds = (kubeconfig: unknown, name: string) =>
    String(kubeconfig).includes(Buffer.from(pem("CERTIFICATE", name)).toString("base64"));
  const [own, people] = ["kubernetes-super-administrator", "kubernetes-administrator"] as const;
  expect(subject(own)).toMatchObject({ organization: "system:masters" });
  expect(subject(people)).toMatchObject({ organization: "kubeadm:cluster-admins" });
  expect(holds(outputs["kubeconfig"], people)).toBe(true);
  const { kubeconfig } = lookUp("pulumi:providers:kubernetes", "kubernetes").inputs;
  expect(holds(kubeconfig, own)).toBe(true);
});

test("one more worker adds its own resources and a replica of CoreDNS, and changes no other member of the cluster", async () => {
  const before = await graph();
  const after = await graph(smallSite({ hosts: [...site.hosts, host("node9", 59, ["worker"])] }));
  const { added, removed, changed, edges } = difference(before.resources, after.resources);
  const ofCluster = (names: readonly string[]) =>
    names.filter((name) => /^croft:kubernetes:\w+ kubernetes/.test(name));
  expect(ofCluster(added)).toEqual([
    "croft:kubernetes:Images kubernetes-node9",
    "croft:kubernetes:NodeRuntime kubernetes-node9",
    "croft:kubernetes:Worker kubernetes-node9",
  ]);
  expect(removed).toEqual([]);
  const cluster = "croft:kubernetes:Cluster kubernetes";
  expect(ofCluster([...Object.keys(changed), ...Object.keys(edges)])).toEqual([cluster]);
  expect(changed[cluster]).toEqual(["dnsHosts"]);
});

// Broken by: replacing the binaries of the old version while nodes still run them.
test("an upgrade installs the new binaries beside the old, and changes each node's own resource", async () => {
  const before = await graph();
  const after = await graph(smallSite({ kubernetes: { ...site.kubernetes!, version: "v1.36.4" } }));
  const binaries = (version: string) =>
    ["node1", "node2"].map((node) => `croft:host:Artifact kubernetes-${node}-${version}`);
  expect(difference(before.resources, after.resources)).toMatchObject({
    added: binaries("v1.36.4"),
    removed: binaries("v1.36.2"),
    changed: {
      "croft:kubernetes:Cluster kubernetes": ["candidates", "version"],
      [`${controlPlane} kubernetes-node1`]: ["configuration", "version"],
      [`${controlPlane} kubernetes-node2`]: ["configuration", "version"],
    },
  });
  const { downloads } = after.lookUp("croft:host:Artifact", "kubernetes-node1-v1.36.4").inputs as {
    downloads: { path: string }[];
  };
  expect(downloads.map(({ path }) => path)).toEqual([
    "/usr/local/lib/croft/kubernetes/v1.36.4/kubeadm",
    "/usr/local/lib/croft/kubernetes/v1.36.4/kubectl",
    "/usr/local/lib/croft/kubernetes/v1.36.4/kubelet",
  ]);
});

// Broken by: passing the peers as known values. The preview of a new cluster would refuse its first
// control plane, since none of them could let it join.
test("who lets a control plane join is unknown until there is a cluster", async () => {
  const peers = async (missing: string) => {
    const artifacts = everyArtifact(site);
    const program = () => void datacentreOf("small", { site, artifacts });
    const { lookUp } = await record(program, "test", missing);
    return lookUp(controlPlane, "kubernetes-node1").inputs["peers"];
  };
  expect(isUnknown(await peers("croft:kubernetes:Cluster"))).toBe(true);
  expect(await peers("none")).toMatchObject([{ host: "node2" }]);
});

test("one more control plane changes only how the others reach it, not their configuration", async () => {
  const before = await graph();
  const after = await graph(
    smallSite({ hosts: [...site.hosts, ...nodes("x", "y", "node3").slice(2)] }),
  );
  const { changed } = difference(before.resources, after.resources);
  const ofCluster = Object.fromEntries(
    Object.entries(changed).filter(([name]) => /^croft:kubernetes:\w+ kubernetes/.test(name)),
  );
  expect(ofCluster).toEqual({
    "croft:kubernetes:Addon kubernetes-flannel": ["members"],
    "croft:kubernetes:Cluster kubernetes": ["candidates", "dnsHosts"],
    "croft:kubernetes:EncryptedSecrets kubernetes": ["members"],
    [`${controlPlane} kubernetes-node1`]: ["peers"],
    [`${controlPlane} kubernetes-node2`]: ["peers"],
  });
});
