/**
 * Where ports and addresses are, and the graph. That packets arrive is shown in
 * test/lab/network/ports.test.ts.
 */
import { expect, test } from "vitest";
import { planAddresses } from "#components/addons/service-addresses/plan";
import { renderPools } from "#components/addons/service-addresses/render";
import { planHost } from "#components/host/plan";
import { webAppUrl, planListeners, proxyHosts } from "#components/loadbalancer/plan";
import { renderBalancer } from "#components/loadbalancer/render";
import { fingerprintOf } from "#components/migrations/digests";
import { missingServiceFaults, planServices } from "#components/addons/ports/plan";
import { Ports } from "#components/addons/ports/ports";
import { deadEndFindings } from "#components/addons/ports/validate-containers";
import { layers } from "#components/layers";
import { draftOf } from "#inventory/draft";
import { inventorySchema } from "#inventory/schema/inventory";
import type { Site } from "#inventory/site";
import { twinServices } from "#lab/twin/service-addresses";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf } from "#test/support/datacentre";
import { record } from "#test/support/record";
import { inventoryOf, type Part } from "../../support/inventory-of";

const node: Part = { roles: ["control-plane", "worker"] };
const gate: Part = { roles: ["load-balancer"] };
const vps: Part = { roles: ["load-balancer"], facing: "internet" };
const kubernetes = {
  version: "v1.36.2",
  containerd: "2.2.0",
  parallelReleases: 2,
  serviceAddresses: ["192.168.1.240-192.168.1.242"],
};
const address = "192.168.1.241";

const siteOf = (hosts: Record<string, Part>, fields: object, more = {}) =>
  inventoryOf(hosts, { releases: { app: { chart: "charts/visits", ...fields } }, ...more });
const portsOf = (site: Site) =>
  Object.fromEntries(
    proxyHosts(site).map((host) => [host.name, planListeners(site, host).map(({ port }) => port)]),
  );
const expose = [{ port: 1883 }, { port: 25, from: "internet" }, { port: 80 }];

test.each([
  [
    { gate, node, vps },
    { gate: [25, 80, 1883, 6443], vps: [25, 80, 6443] },
  ],
  [
    { node, vps },
    { node: [1883], vps: [25, 80, 6443] },
  ],
  [{ node }, { node: [25, 80, 1883] }],
])("ports are on the balancers that may have them, or else on the nodes (%#)", (hosts, ports) =>
  expect(portsOf(siteOf(hosts, { expose }))).toEqual(ports),
);

test.each([{ node, vps }, { vps: { ...node, facing: "internet" } }])(
  "a firewall opens only what is for the internet (%#)",
  (hosts) => {
    const site = siteOf(hosts as Record<string, Part>, { expose });
    expect(planHost(layers, site, site.hosts.at(-1)!).firewall?.tcp).toEqual([22, 25, 80]);
  },
);

test("a node port behind a balancer on the internet needs nothing else", () => {
  const site = siteOf({ node, vps }, { expose: { port: 80, nodePort: 30080 } });
  expect(portsOf(site)).toEqual({ vps: [80, 6443] });
  expect(Ports.isNeeded(site)).toBe(false);
});

test("a single machine serves its web app, and its haproxy never calls itself", () => {
  const site = siteOf({ node }, { expose });
  const host = site.hosts[0]!;
  expect(webAppUrl(site)).toBe("http://192.168.1.10/");
  expect(planHost(layers, site, host).packages).toContain("haproxy");
  expect(
    renderBalancer(planListeners(site, host)).match(/reject if \{ dst 10.66.0.10 \}/g),
  ).toHaveLength(3);
});

test("on a site with web apps, a node's haproxy leaves 80 and 443 to Traefik", () => {
  const web = { domain: "home.internal", certificates: "own" };
  expect(portsOf(siteOf({ node }, { expose: { port: 1883 } }, { web }))).toEqual({ node: [1883] });
});

test("each exposed Service gets a LoadBalancer Service for its ports and one for the address, if the chart has it", () => {
  const fields = { address, expose: { port: 2222, service: "git", servicePort: 22 } };
  const site = siteOf({ gate, node }, fields, { kubernetes });
  const services = planServices(site, site.releases[0]!);
  expect(services).toEqual({
    "croft-ports-git": { service: "git", ports: { 2222: 22 }, nodes: ["10.66.0.11"] },
    "croft-address-git": { service: "git", address },
  });
  expect(missingServiceFaults("app", services, { "Service/v1": ["default/git"] })).toEqual([]);
  expect(missingServiceFaults("app", services, { "Service/v1": ["default/ssh"] })[0]).toEqual({
    path: "releases.app.expose",
    reason:
      "git is not a Service of the release's chart, which has only ssh; write one like `service: ssh`",
  });
});

test.each([
  [{ image: "a:1", ports: ["25/tcp"], expose: { port: 25 }, address }, []],
  [{ image: "a:1", expose: { port: 25 } }, ["app has no port 25; add it to its `ports`"]],
  [{ image: "a:1", address }, ["app has no ports to expose; add them as its `ports`"]],
  [
    { programs: { cron: {}, db: { ports: [25] } }, address },
    ["app is not a container of this release; write one like `atAddress: [db]`"],
  ],
])("the ports of images are validated in the inventory (%#)", (app, reasons) =>
  expect(
    deadEndFindings(draftOf(inventorySchema(layers), { releases: { app } }, [])).map(
      ({ reason }) => reason,
    ),
  ).toEqual(reasons),
);

test("only nodes at home announce, and no chart gets a release's address by chance", () => {
  const aunt: Part = { roles: ["worker"], address: "192.168.178.3" };
  const cloud: Part = { roles: ["worker"], facing: "internet" };
  const plan = planAddresses(siteOf({ aunt, cloud, node }, { address }, { kubernetes }))!;
  expect(plan.away).toEqual(["aunt", "cloud"]);
  expect(renderPools(plan).map(({ spec }) => spec)).toEqual([
    { autoAssign: true, addresses: ["192.168.1.240/32", "192.168.1.242/32"] },
    { autoAssign: false, addresses: ["192.168.1.241/32"] },
    { ipAddressPools: ["free", "named"] },
  ]);
});

test("only the Services at an address get the policy Local, and the default changes no input", () => {
  const cloud: Part = { roles: ["worker"], facing: "internet" };
  const planned = (hosts: Record<string, Part>, externalTrafficPolicy: string) => {
    const site = siteOf(
      hosts,
      { address, expose: { port: 25 }, externalTrafficPolicy },
      { kubernetes },
    );
    return planServices(site, site.releases[0]!);
  };
  const own = { service: "app", address };
  expect(planned({ node }, "Local")).toEqual({
    "croft-ports-app": { service: "app", ports: { 25: 25 }, nodes: ["10.66.0.10"] },
    "croft-address-app": { ...own, externalTrafficPolicy: "Local" },
  });
  expect(planned({ node, cloud }, "Local")["croft-address-app"]).toEqual({
    ...own,
    externalTrafficPolicy: "Local",
    away: ["cloud"],
  });
  expect(planned({ node, cloud }, "Cluster")["croft-address-app"]).toStrictEqual(own);
});

test("Local is refused if no worker is in the address's network", () => {
  const hosts: Record<string, Part> = {
    cloud: { roles: ["worker"], facing: "internet" },
    head: { roles: ["control-plane"] },
  };
  expect(() => siteOf(hosts, { address, externalTrafficPolicy: "Local" }, { kubernetes })).toThrow(
    "answers only from a pod on a node in its network, and no worker is there; remove this",
  );
});

// The hashes are those that commit 2bab29ec computed. Broken by: a new field of every Release or
// Container, which would update the ports of every existing site.
test.each([
  ["e23fc8cdfe23", undefined],
  ["10d5e87e5e74", { name: "wiki", port: 80 }],
  ["10d5e87e5e74", [{ name: "wiki", port: 80 }]],
])("a release keeps the fingerprint %s (%#)", (hash, page) => {
  const app = {
    image: "a:1",
    ports: [25],
    volumes: { "/data": { path: "/srv/a" } },
    expose: { port: 25 },
    page,
  };
  const web = { domain: "home.internal", certificates: "own" };
  const site = inventoryOf({ node }, { releases: { app }, web });
  expect(fingerprintOf(site.releases[0]!, undefined)).toBe(hash);
});

test("a twin has the addresses in its own network", () => {
  const text = JSON.stringify({ kubernetes, releases: { app: { address }, other: {} } });
  expect(twinServices(text, "192.168.1.10")).toEqual({});
  expect(twinServices(text, "10.77.3.101")).toEqual({
    kubernetes: { serviceAddresses: ["10.77.3.240-10.77.3.242"] },
    releases: { app: { address: "10.77.3.241" } },
  });
});

test("MetalLB, its addresses, the release and its Services come in this order", async () => {
  const site = siteOf({ node }, { address, expose }, { kubernetes });
  const recording = await record(
    () => datacentreOf("home", { site, artifacts: everyArtifact() }).outputs,
  );
  const addon = "croft:kubernetes:Addon";
  expect(recording.lookUp(addon, "addresses-pools").dependsOn).toEqual([
    `${addon} addresses-metallb`,
  ]);
  const objects = recording.resources.find(({ type }) => type.endsWith(":ReleaseObjects"));
  expect(objects?.dependsOn).toContain(`${addon} addresses-pools`);
  expect(recording.lookUp("croft:ports:Entrances", "ports-app").dependsOn).toEqual([
    "kubernetes:helm.sh/v3:Release releases-app",
  ]);
  expect(recording.names).toContain("croft:loadbalancer:LoadBalancer balancer-node");
});
