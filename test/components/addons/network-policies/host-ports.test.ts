/**
 * Which pods reach Prometheus and Alertmanager. test/lab/upgrades/released-init-site has real
 * connections.
 */
import { expect, test } from "vitest";
import { renderFirewall } from "#components/host/firewall";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { planPolicies } from "#components/addons/network-policies/plan";
import { renderPolicies } from "#components/addons/network-policies/render-policies";
import { siteOf } from "#test/support/stacks";
import { image, inventory, page } from "./inventory";

function examined(monitoring: object, more: object = {}) {
  const document = inventory({
    dashboard: { image },
    wiki: { image },
    blog: { image, page: page("internet") },
  });
  (document["classes"] as { box: { roles: string[] } }).box.roles.push("monitoring");
  const site = siteOf({ ...document, monitoring, ...more });
  const firewall = renderFirewall(planHost(layers, site, site.hosts[1]!).homeFirewall!);
  const [dashboard, wiki, blog] = planPolicies(site);
  return {
    dropped: firewall.match(/(?<="cni0" ip daddr 10.66.0.11 tcp dport )\d+/g),
    dashboard,
    wiki,
    blog,
  };
}

test("the firewall closes both to all pods, so no policy has to", () => {
  const { dropped, wiki } = examined({});
  expect([dropped, wiki!.closedPorts]).toEqual([["9090", "9093"], undefined]);
});

test("if a release is admitted, the policies of the others close them, and no other port", () => {
  const { dropped, dashboard, wiki } = examined({ from: ["dashboard"] });
  expect([dropped, dashboard!.closedPorts]).toEqual([null, undefined]);
  expect(renderPolicies(wiki!, "10.244.0.0/16")[0]!.spec).toHaveProperty("egress.1", {
    to: [{ ipBlock: { cidr: "10.66.0.11/32" } }],
    ports: [
      { protocol: "TCP", port: 1, endPort: 9089 },
      { protocol: "TCP", port: 9091, endPort: 9092 },
      { protocol: "TCP", port: 9094, endPort: 65_535 },
      { protocol: "UDP" },
    ],
  });
});

test("a public release can be admitted too", () =>
  expect(examined({ from: ["blog"] }).blog!.egress!.endpoints).toContainEqual({
    address: "10.66.0.11/32",
    port: 9090,
  }));

test("a route to Prometheus admits Traefik, but no release", () => {
  const web = {
    domain: "home.internal",
    certificates: "own",
    pages: { metrics: "http://10.66.0.11:9090" },
  };
  const { dropped, wiki } = examined({}, { web });
  expect([dropped, wiki!.closedPorts!["10.66.0.11/32"]]).toEqual([["9093"], [9090]]);
});

test("a misspelt release is a fault", () =>
  expect(() => examined({ from: ["dashbord"] })).toThrow(
    "dashbord is not a release; did you mean dashboard?",
  ));
