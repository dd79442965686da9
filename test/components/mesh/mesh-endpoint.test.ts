/**
 * `mesh.endpoint` and dynamic DNS. test/lab/web/access.test.ts has the real WireGuard and inadyn.
 */
import * as pulumi from "@pulumi/pulumi";
import { expect, test } from "vitest";
import type { Endpoint } from "#components/mesh/endpoint-schema";
import { type KnownPeer, planMesh } from "#components/mesh/plan";
import { prepareMesh } from "#components/mesh/layer";
import { renderDynamicDns } from "#components/mesh/render-dynamic-dns";
import { dynamicDnsFaults } from "#components/mesh/validate";
import type { Host } from "#inventory/site";
import { host, smallSite } from "../../support/site";

const [box, gate] = [host("box", 1, []), host("gate", 2, ["load-balancer"])];
const siteWith = (hosts: Host[], endpoint: Partial<Endpoint> = {}) =>
  smallSite({
    hosts,
    mesh: { ...smallSite().mesh, endpoint: { address: "home.example.org", ...endpoint } },
  });
const described = ({ peer, connectTo, routes }: KnownPeer) =>
  [peer.name, connectTo || "-", ...routes.map((route) => /(\d+)\/32/.exec(route)![1])].join(" ");

/**
 * For the laptop and for one host: each other member, where it is contacted, and the last numbers
 * of its routes.
 */
function paths(site: ReturnType<typeof siteWith>, name: string) {
  const { roaming, pairs } = planMesh(site);
  const known = [roaming[0]!.knows, pairs.filter((pair) => pair.host === name)];
  return known.map((all) => all.map(described));
}

test.each([undefined, "home"])(
  "with `behind` %s, a peer reaches the home through one host",
  (behind) => {
    const site = siteWith([box, gate].map((host) => ({ ...host, ...(behind && { behind }) })));
    expect(paths(site, "box")).toEqual([
      ["box -", "gate home.example.org 1 2"],
      ["gate 192.0.2.2 2 200", "laptop -"],
    ]);
    expect(site.hosts.map((host) => prepareMesh(site, host).parameters)).toEqual([
      undefined,
      { "net.ipv4.ip_forward": "1" },
    ]);
  },
);

test("a rented server still relays to another home", () => {
  const hosts = [
    { ...box, behind: "home" },
    { ...host("cabin", 3, []), behind: "cabin" },
    { ...host("edge", 4, []), facing: "internet" as const },
  ];
  expect(paths(siteWith(hosts), "box")).toEqual([
    ["box home.example.org 1", "cabin -", "edge 192.0.2.4 3 4"],
    ["cabin -", "edge 192.0.2.4 3 4", "laptop - 200"],
  ]);
});

test("the inventory can choose the host, and a peer that stays at home needs none", () => {
  const site = siteWith(
    [box, gate].map((host) => ({ ...host, behind: "home" })),
    { host: "box" },
  );
  expect(paths(site, "box")[0]).toEqual(["box home.example.org 1 2", "gate -"]);
  const peers = [{ ...site.peers[0]!, behind: "home" }];
  expect(paths({ ...site, peers }, "box")[0]).toEqual(["box 192.0.2.1 1", "gate 192.0.2.2 2"]);
});

test("dynamic DNS without a password is refused", () => {
  const site = siteWith([box], { dynamicDns: { provider: "duckdns" } });
  const stacks = [new Map([["dynamicDnsPassword", pulumi.secret("token")]]), new Map()];
  expect(stacks.map((secrets) => dynamicDnsFaults(site, secrets).length)).toEqual([0, 1]);
});

// As in examples/duckdns.conf of Debian's inadyn.
test("Duck DNS gets its token as the user name, and a secret stays text", () =>
  expect(renderDynamicDns("a.duckdns.org", { provider: "duckdns" }, "it's \\${X}")).toBe(
    String.raw`period = 300
provider default@duckdns.org {
  username = 'it\'s \\$${"{X}"}'
  password = 'unused'
  hostname = 'a.duckdns.org'
}
`,
  ));
