/**
 * The ways to the port behind a login. test/lab/upgrades/released-init-site tries them from a
 * machine at home.
 */
import { expect, test } from "vitest";
import { renderFirewall } from "#components/host/firewall";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { planPolicies } from "#components/addons/network-policies/plan";
import { renderServices } from "#components/addons/ports/kinds/entrances/services";
import { loginFaults, loginWarnings } from "#components/addons/ports/logins";
import { openingsOf, planServices } from "#components/addons/ports/plan";
import type { Site } from "#inventory/site";
import { chartInventory } from "#test/support/charts";
import { siteOf } from "#test/support/stacks";
import { siteWith } from "../../releases/charts/rendered-site";

const address = "192.0.2.240";
const { kubernetes } = chartInventory({});
const sections = {
  kubernetes: { ...kubernetes, serviceAddresses: [address] },
  web: { domain: "home.internal", certificates: "own", users: ["me"] },
};
const page = { name: "wiki", service: "wiki", port: 8080, login: {} };
const image = "docker.io/library/wiki:1";

const fromImage = (fields: object, more: object = {}) =>
  siteOf(
    chartInventory(
      { wiki: { image, page, ...fields }, other: { image } },
      { ...sections, ...more },
    ),
  );

const servicesOf = (site: Site) => planServices(site, site.releases[0]!);
const firewallOf = (site: Site) =>
  renderFirewall(planHost(layers, site, site.hosts[0]!).homeFirewall!);
const faultsOf = (site: Site) => loginFaults(site).map(({ reason }) => reason);
const closed = 'iifname != "lo" tcp dport { 8080 } fib daddr type local drop';

/** The `expose` that a fault suggests. */
function suggestedExposure(site: Site): object {
  const [, port, service, servicePort] =
    /`expose: \{ port: (\d+), service: (\w+), servicePort: (\d+) \}`/.exec(faultsOf(site)[0]!)!;
  return { expose: { port: Number(port), service, servicePort: Number(servicePort) } };
}

test("an address and its policy leave out the TCP port behind the login, and keep the others", () => {
  const site = fromImage({ address, ports: [53, "8080/udp"] });
  const ports = site.releases[0]!.programs![0]!.ports.map((port) => ({
    ...port,
    targetPort: port.port,
  }));
  const live = { metadata: { name: "wiki" }, spec: { selector: { app: "wiki" }, ports } };
  const [service] = renderServices({ release: "wiki", entrances: servicesOf(site) }, [live]);
  expect(service!.spec.ports.map(({ name }) => name).sort()).toEqual(["tcp-53", "udp-8080"]);
  expect(planPolicies(site)[0]!.exposed["wiki"]).not.toContainEqual({
    port: 8080,
    protocol: "TCP",
  });
});

test("an address with no other port is refused, and an `expose` opens the port with a mark", () => {
  const site = fromImage({ address });
  expect(faultsOf(site)).toEqual([expect.stringContaining("all ports of wiki are behind a login")]);
  const exposed = fromImage({ address, ...suggestedExposure(site) });
  expect(faultsOf(exposed)).toEqual([]);
  expect(openingsOf(servicesOf(exposed))).toContain("port 18080, without the login");
});

test("in a node's network, the firewall and the policies of other releases close the port", () => {
  const site = fromImage({ network: "host" });
  expect(firewallOf(site)).toContain(closed);
  expect(planPolicies(site)[0]!.closedPorts).toMatchObject({
    "10.66.0.11/32": [8080],
    "192.0.2.11/32": [8080],
  });
  const admitting = fromImage({ network: "host", networkPolicy: { from: ["other"] } });
  expect(planPolicies(admitting)[0]).not.toHaveProperty("closedPorts");
  expect(firewallOf(fromImage({}))).not.toContain("8080");
});

test("without a firewall, that is refused until the port is exposed", () => {
  const site = fromImage({ network: "host" }, { firewall: false });
  expect(faultsOf(site)).toEqual([expect.stringContaining("remove `firewall: false`")]);
  expect(
    faultsOf(fromImage({ network: "host", ...suggestedExposure(site) }, { firewall: false })),
  ).toEqual([]);
});

function fromChart(service: object, pod: object = {}, release: object = {}): Site {
  const selector = { app: "wiki" };
  const metadata = { name: "wiki" };
  const containers = [{ name: "wiki", ports: [{ name: "web", containerPort: 8080 }] }];
  const template = { metadata: { labels: selector }, spec: { containers, ...pod } };
  const ports = [{ port: 8080, targetPort: "web" }];
  const objects = [
    { apiVersion: "v1", kind: "Service", metadata, spec: { selector, ports, ...service } },
    { apiVersion: "apps/v1", kind: "Deployment", metadata, spec: { template } },
  ];
  return siteWith(objects, { page, ...release }, sections);
}

test.each([{ type: "NodePort" }, { type: "LoadBalancer" }, { externalIPs: ["192.0.2.11"] }])(
  "a chart's Service with %j is refused until its port is exposed",
  (service) => {
    const site = fromChart(service);
    expect(faultsOf(site)).toEqual([expect.stringContaining("Service wiki opens port 8080")]);
    expect(faultsOf(fromChart(service, {}, suggestedExposure(site)))).toEqual([]);
  },
);

test("an `expose` of its node port counts too", () => {
  const service = { type: "NodePort", ports: [{ port: 8080, nodePort: 30080 }] };
  const site = fromChart(service, {}, { expose: { port: 8000, nodePort: 30080 } });
  expect([faultsOf(site), loginWarnings(site)]).toEqual([
    [],
    ["releases.wiki.expose: port 8000 opens a web app to the home network without its `login`"],
  ]);
});

test("another port, or that of a web app without a login, gets no warning", () => {
  const withoutLogin = { page: { ...page, login: undefined }, expose: { port: 8080 } };
  expect(loginWarnings(fromImage({ ports: [2222], expose: { port: 2222 } }))).toEqual([]);
  expect(loginWarnings(fromImage(withoutLogin))).toEqual([]);
});

test.each([
  { hostNetwork: true },
  { containers: [{ name: "wiki", ports: [{ name: "web", containerPort: 80, hostPort: 8080 }] }] },
])("the firewall closes the port of a chart's pod with %j", (pod) =>
  expect(firewallOf(fromChart({}, pod))).toContain(closed),
);
