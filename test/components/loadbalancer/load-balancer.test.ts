/** The balancers: their plan, their configuration and their part of the graph. */
import { expect, test } from "vitest";
import { planHost } from "#components/host/plan";
import { apiForPeople } from "#components/common/api-endpoint";
import { virtualIpHosts } from "#components/loadbalancer/virtual-ip-hosts";
import { webAppUrl, planListeners } from "#components/loadbalancer/plan";
import { ipv6DropIn, renderBalancer } from "#components/loadbalancer/render";
import { layers } from "#components/layers";
import type { Host } from "#inventory/site";
import { everyArtifact } from "../../support/artifacts";
import { datacentreOf } from "../../support/datacentre";
import { golden } from "../../support/golden";
import { record, type Recorded } from "../../support/record";
import { smallSite } from "../../support/site";

const site = smallSite();

test("the API's port leads to the control planes, a release's port to the workers", () =>
  expect(planListeners(site)).toEqual([
    {
      name: "release-page",
      port: 80,
      traffic: "http",
      servers: [
        { name: "node1", address: "10.9.8.21", port: 30123 },
        { name: "node2", address: "10.9.8.22", port: 30123 },
      ],
    },
    {
      name: "api",
      port: 6443,
      traffic: "api",
      servers: [
        { name: "node1", address: "10.9.8.21", port: 6443 },
        { name: "node2", address: "10.9.8.22", port: 6443 },
      ],
    },
  ]));

test("port 443 passes TLS through, and a release called api is kept apart from the cluster's API", () => {
  const release = {
    ...site.releases[0]!,
    name: "api",
    expose: { port: 443 as const, nodePort: 30443 },
  };
  const listeners = planListeners(smallSite({ releases: [release] }));
  expect(listeners.map((l) => `${l.name} ${l.port} ${l.traffic}`)).toEqual([
    "release-api 443 tls",
    "api 6443 api",
  ]);
});

test("an ingress controller gets both ports", () => {
  const expose = { port: 80 as const, nodePort: 30080, tlsNodePort: 30443 };
  const listeners = planListeners(smallSite({ releases: [{ ...site.releases[0]!, expose }] }));
  expect(listeners.map((l) => `${l.name} ${l.port} ${l.traffic} ${l.servers[0]?.port}`)).toEqual([
    "release-page 80 http 30080",
    "release-page.tls 443 tls 30443",
    "api 6443 api 6443",
  ]);
});

// Broken by: an address that only one host can have, or that is on the internet.
test("the virtual IP is on the balancers at home, or else on the control planes", () => {
  const names = (hosts: readonly Host[]) => virtualIpHosts(hosts).map(({ name }) => name);
  const [gate1, gate2, node1, node2] = site.hosts as [Host, Host, Host, Host];
  expect(names(site.hosts)).toEqual(["gate1", "gate2"]);
  expect(names([gate1, node1, node2])).toEqual(["node1", "node2"]);
  expect(names([gate1, { ...gate2, facing: "internet" }, node1, node2])).toEqual([
    "node1",
    "node2",
  ]);
  expect(names([gate1, node1])).toEqual([]);
});

test("people reach the API at the virtual IP, by the name in its certificates", async () => {
  const moving = smallSite({ kubernetes: { ...site.kubernetes!, address: "192.0.2.5" } });
  expect(apiForPeople(moving)).toEqual({
    server: "https://192.0.2.5:6443",
    serverName: "api.small.internal",
  });
  const { resources } = await record(
    () => void datacentreOf("small", { site: moving, artifacts: everyArtifact() }),
  );
  const keepalived = resources.filter(
    (r) => r.parent === "croft:loadbalancer:MovingAddress address",
  );
  expect(keepalived.map((r) => r.name)).toEqual(["address-gate1", "address-gate2"]);
  expect(planHost(layers, moving, moving.hosts[0]!).packages).toContain("keepalived");
  expect(planHost(layers, moving, moving.hosts[2]!).packages).not.toContain("keepalived");
});

test("without a cluster and exposed releases there are no listeners", () => {
  const { kubernetes, ...without } = smallSite({ releases: [] });
  expect(kubernetes).not.toBe(undefined);
  expect(planListeners(without)).toEqual([]);
});

test("the site URL is on the first balancer, if a release is exposed on port 80", () => {
  expect(webAppUrl(site)).toBe("http://192.0.2.11/");
  const [gate, ...others] = site.hosts;
  const six = { ...gate!, address: "2001:db8::11" };
  expect(webAppUrl(smallSite({ hosts: [six, ...others] }))).toBe("http://[2001:db8::11]/");
  const release = { ...site.releases[0]!, expose: { port: 443 as const, nodePort: 30443 } };
  expect(webAppUrl(smallSite({ releases: [release] }))).toBe(undefined);
  expect(webAppUrl(smallSite({ hosts: site.hosts.slice(2) }))).toBe(
    `http://${site.hosts[2]!.address}/`,
  );
});

test("the site URL with an IPv6 address, and with a balancer that is declared offline", () => {
  const [first, ...others] = site.hosts;
  const at = (changes: Partial<Host>) =>
    webAppUrl(smallSite({ hosts: [{ ...first!, ...changes }, ...others] }));
  expect(at({ address: "2001:db8::11" })).toBe("http://[2001:db8::11]/");
  expect(at({ state: "offline" })).toBe("http://192.0.2.12/");
});

test("haproxy.cfg without its servers", () =>
  expect(renderBalancer(planListeners(site))).toBe(golden("loadbalancer/base.cfg")));

const within = (all: readonly Recorded[], parent: string) =>
  all.filter((r) => r.parent === parent).map((r) => `${r.type} ${r.name}`);

test("children of a balancer", async () => {
  const { resources } = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  expect(within(resources, "croft:loadbalancer:LoadBalancer balancer-gate1").sort()).toEqual([
    "croft:host:Service balancer-gate1",
    "croft:loadbalancer:Configuration balancer-gate1",
    "croft:loadbalancer:Server balancer-gate1.api.node1",
    "croft:loadbalancer:Server balancer-gate1.api.node2",
    "croft:loadbalancer:Server balancer-gate1.release-page.node1",
    "croft:loadbalancer:Server balancer-gate1.release-page.node2",
  ]);
});

test("a server waits for the mesh between itself and the balancer", async () => {
  const recording = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  const server = recording.lookUp("croft:loadbalancer:Server", "balancer-gate2.api.node1");
  expect(server.dependsOn).toEqual([
    "croft:host:Service balancer-gate2",
    "croft:mesh:MeshPeer mesh-gate2",
    "croft:mesh:MeshPeer mesh-node1",
    "croft:mesh:MeshRoutes mesh-gate2",
    "croft:mesh:MeshRoutes mesh-node1",
  ]);
  expect(server.inputs).toEqual({
    access: {
      host: "gate2",
      address: "192.0.2.12",
      port: 2212,
      user: "croft",
      hostKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIgate2",
    },
    backend: "api",
    server: "node1",
    address: "10.9.8.21",
    port: 6443,
    administration: "ready",
  });
});

// Broken by: a unit without its drop-in, which then takes options from an undeclared file.
test("haproxy and chrony ignore their packages' options in /etc/default", async () => {
  const recording = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  const dropIns = (unit: string) =>
    recording
      .of("croft:host:Service")
      .filter((service) => service.inputs["unit"] === unit)
      .map((service) => service.inputs["dropIns"]);
  const haproxy = { "10-croft.conf": "[Service]\nEnvironmentFile=\n", ...ipv6DropIn };
  expect(dropIns("haproxy.service")).toEqual([haproxy, haproxy]);
  const chrony = {
    "10-croft.conf": '[Service]\nEnvironmentFile=\nEnvironment="DAEMON_OPTS=-F 1 -s"\n',
  };
  expect(dropIns("chrony.service")).toEqual([chrony, chrony, chrony, chrony]);
});
