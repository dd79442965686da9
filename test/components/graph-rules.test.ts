/**
 * Rules that hold for the graph of any site. They check the declared edges; that the engine obeys
 * them is its own business.
 */
import { expect, test } from "vitest";
import { everyArtifact } from "../support/artifacts";
import { datacentreOf } from "../support/datacentre";
import { ancestors, unordered } from "../support/graph";
import { record } from "../support/record";
import { smallSite } from "../support/site";

const graph = () =>
  record(() => void datacentreOf("small", { site: smallSite(), artifacts: everyArtifact() }));

test("no resource depends on itself", async () => {
  const { resources } = await graph();
  expect(ancestors(resources).size).toBe(resources.length);
});

// Broken by: omitting `after` from the balancers' list in datacentre.ts.
test("no two balancers are changed at once", async () => {
  const { resources } = await graph();
  const balancers = ["balancer-gate1", "balancer-gate2"].map((name) =>
    resources.filter((r) => r.parent === `croft:loadbalancer:LoadBalancer ${name}`),
  );
  expect(balancers.map((group) => group.length)).toEqual([6, 6]);
  expect(unordered(resources, balancers)).toEqual([]);
});

// Broken by: a Kubernetes provider that depends on nothing. The original plugin looks for its
// cluster when it is configured, and treats one that does not exist yet as unreachable for the rest
// of the run.
test("the Kubernetes provider waits for all nodes of the cluster", async () => {
  const { resources } = await graph();
  const before = ancestors(resources).get("pulumi:providers:kubernetes kubernetes");
  const nodes = resources.filter(({ type }) => /:(ControlPlane|Worker)$/.test(type));
  expect(nodes.length).toBeGreaterThan(1);
  expect([...before!]).toEqual(expect.arrayContaining(nodes.map((r) => `${r.type} ${r.name}`)));
});

// Broken by: creating the new one first. Its node port would still be taken, in every run.
test("a release that moves to another namespace is deleted before it is created there", async () => {
  const releases = (await graph()).of("kubernetes:helm.sh/v3:Release");
  expect(releases.map((r) => r.deleteBeforeReplace)).toEqual([true]);
});

// Broken by: joining host and peer in a name without a character that host names cannot have.
test("hosts named a, a-b, b and b-a get distinct resources", async () => {
  const [a, b] = smallSite().hosts.slice(2);
  const hosts = ["a", "a-b", "b", "b-a"].map((name, n) => ({
    ...(n % 2 === 0 ? a! : b!),
    name,
    address: `192.0.2.${100 + n}`,
    meshAddress: `10.9.8.${100 + n}`,
  }));
  const site = smallSite({ hosts });
  const { resources } = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  expect(resources.filter((r) => r.type === "croft:mesh:MeshPeer").length).toBe(4 + 1);
});

test("no WireGuard private key is in a name or a plain input", async () => {
  const { resources } = await graph();
  const keys = resources
    .filter((r) => r.type === "croft:host:File" && r.secrets.includes("content"))
    .map((r) => /PrivateKey = (\S+)/.exec(String(r.inputs["content"]))![1]!);
  expect(keys.length).toBe(4);
  const plain = resources.map((r) =>
    JSON.stringify({ ...r, inputs: r.secrets.includes("content") ? {} : r.inputs }),
  );
  expect(plain.filter((text) => keys.some((key) => text.includes(key)))).toEqual([]);
});

// Broken by: an SDK that reads a resource's hooks before its dependencies.
test("a release has the hook that waits for slow images, and still waits for its objects", async () => {
  const release = (await graph()).of("kubernetes:helm.sh/v3:Release")[0]!;
  expect(release.onError).toEqual([release.name]);
  expect(release.dependsOn).toContain(`croft:releases:ReleaseObjects ${release.name}`);
});
