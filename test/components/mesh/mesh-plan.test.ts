/** Who is in the mesh, who knows whom, and who connects to whom. */
import { describe, expect, test } from "vitest";
import { endpoint, meshMtu, planMesh, relayOf } from "#components/mesh/plan";
import type { Site } from "#inventory/site";
import { host, smallSite } from "../../support/site";

test.each([
  [1500, 1420],
  [1492, 1412],
  [9000, 8920],
])(
  "a link MTU of %i gives a mesh MTU of %i; overhead as on wireguard.com (60 for IPv4, 80 for IPv6)",
  (link, mtu) => expect(meshMtu(link)).toBe(mtu),
);

test("every host knows every other member, and none knows itself", () =>
  expect(planMesh(smallSite()).pairs.map((p) => `${p.host} ${p.peer.name}`)).toEqual([
    "gate1 gate2",
    "gate1 node1",
    "gate1 node2",
    "gate1 laptop",
    "gate2 gate1",
    "gate2 node1",
    "gate2 node2",
    "gate2 laptop",
    "node1 gate1",
    "node1 gate2",
    "node1 node2",
    "node1 laptop",
    "node2 gate1",
    "node2 gate2",
    "node2 node1",
    "node2 laptop",
  ]));

test("a single host has no pairs", () =>
  expect(planMesh(smallSite({ hosts: [host("only", 9, ["worker"])], peers: [] })).pairs).toEqual(
    [],
  ));

// Broken by: waiting for the handshake of a host that is switched off, at every change of carrier.
test("a host that is declared offline is not expected to answer", () => {
  const [gate1, gate2] = smallSite().hosts;
  const plan = planMesh(smallSite({ hosts: [gate1!, { ...gate2!, state: "offline" }] }));
  const names = (members: readonly { readonly name: string }[]) => members.map(({ name }) => name);
  expect([names(plan.hosts), names(plan.answering)]).toEqual([["gate1", "gate2"], ["gate1"]]);
});

test("a host is contacted at its LAN address, a roaming member never", () => {
  const [first] = planMesh(smallSite()).pairs.filter((p) => p.host === "node1");
  expect(first).toEqual({
    host: "node1",
    peer: {
      name: "gate1",
      meshAddress: "10.9.8.11",
      address: "10.9.8.11/24",
      route: "10.9.8.11/32",
      reachableAt: "192.0.2.11",
    },
    connectTo: "192.0.2.11",
    keepaliveSeconds: 25,
    relayed: false,
    routes: ["10.9.8.11/32"],
  });
  const roaming = planMesh(smallSite()).pairs.find((p) => p.peer.name === "laptop");
  expect([roaming?.connectTo, roaming?.keepaliveSeconds]).toEqual(["", 0]);
});

test("an IPv6 member is routed as a /128, and its endpoint has brackets", () => {
  const six = { ...host("six", 6, ["worker"]), address: "2001:db8::6", meshAddress: "fd00::6" };
  const plan = planMesh(
    smallSite({ hosts: [six], mesh: { ...smallSite().mesh, network: "fd00::/64" }, peers: [] }),
  );
  expect(plan.hosts).toEqual([
    {
      name: "six",
      meshAddress: "fd00::6",
      address: "fd00::6/64",
      route: "fd00::6/128",
      reachableAt: "2001:db8::6",
    },
  ]);
  expect(endpoint(plan.hosts[0]!.reachableAt, 51999)).toBe("[2001:db8::6]:51999");
});

// Broken by: routing them on hosts without kube-proxy, or in IPv4, where the default route is
// enough.
test("only the nodes of an IPv6 cluster route its service network", () => {
  const hosts = [host("gate", 9, ["load-balancer"]), host("node", 10, ["worker"])];
  const ledBy = (serviceNetwork: string) =>
    planMesh(smallSite({ hosts, kubernetes: { ...smallSite().kubernetes!, serviceNetwork } }))
      .hosts.filter(({ services }) => services === serviceNetwork)
      .map(({ name }) => name);
  expect(ledBy("fd41::/112")).toEqual(["node"]);
  expect(ledBy("10.41.0.0/16")).toEqual([]);
});

test("hosts behind a router connect out, and to each other; nobody else connects to them", () => {
  const [gate1, gate2, node1, node2] = smallSite().hosts;
  const hosts = [gate1!, gate2!, { ...node1!, behind: "home" }, { ...node2!, behind: "home" }];
  const { pairs } = planMesh(smallSite({ hosts, peers: [] }));
  expect(pairs.map((p) => `${p.host} ${p.peer.name} ${p.connectTo} ${p.keepaliveSeconds}`)).toEqual(
    [
      "gate1 gate2 192.0.2.12 25",
      "gate1 node1  0",
      "gate1 node2  0",
      "gate2 gate1 192.0.2.11 25",
      "gate2 node1  0",
      "gate2 node2  0",
      "node1 gate1 192.0.2.11 25",
      "node1 gate2 192.0.2.12 25",
      "node1 node2 192.0.2.22 25",
      "node2 gate1 192.0.2.11 25",
      "node2 gate2 192.0.2.12 25",
      "node2 node1 192.0.2.21 25",
    ],
  );
});

describe("two members that cannot connect to each other", () => {
  const [gate1, gate2, node1, node2] = smallSite().hosts;
  const hosts = [gate1!, gate2!, { ...node1!, behind: "home" }, { ...node2!, behind: "office" }];
  const away = smallSite({ hosts });
  const routesOf = (site: Site) =>
    Object.fromEntries(
      planMesh(site).pairs.map((p) => [`${p.host} ${p.peer.name}`, p.routes.join(" ")]),
    );

  test("are routed through the first host that all can connect to, and through no other", () =>
    expect(routesOf(away)).toEqual({
      "gate1 gate2": "10.9.8.12/32",
      "gate1 laptop": "10.9.8.200/32",
      "gate1 node1": "10.9.8.21/32",
      "gate1 node2": "10.9.8.22/32",
      "gate2 gate1": "10.9.8.11/32",
      "gate2 laptop": "10.9.8.200/32",
      "gate2 node1": "10.9.8.21/32",
      "gate2 node2": "10.9.8.22/32",
      "node1 gate1": "10.9.8.11/32 10.9.8.200/32 10.9.8.22/32",
      "node1 gate2": "10.9.8.12/32",
      "node1 laptop": "",
      "node1 node2": "",
      "node2 gate1": "10.9.8.11/32 10.9.8.200/32 10.9.8.21/32",
      "node2 gate2": "10.9.8.12/32",
      "node2 laptop": "",
      "node2 node1": "",
    }));

  test("are marked as relayed", () =>
    expect(
      planMesh(away)
        .pairs.filter(({ relayed }) => relayed)
        .map((p) => `${p.host} ${p.peer.name}`),
    ).toEqual(["node1 node2", "node1 laptop", "node2 node1", "node2 laptop"]));

  test("the laptop reaches hidden hosts through the relay, and does not connect to them itself", () => {
    const [laptop] = planMesh(away).roaming;
    expect(laptop!.knows.map((k) => `${k.peer.name} ${k.connectTo} ${k.routes.join(" ")}`)).toEqual(
      [
        "gate1 192.0.2.11 10.9.8.11/32 10.9.8.21/32 10.9.8.22/32",
        "gate2 192.0.2.12 10.9.8.12/32",
        "node1  ",
        "node2  ",
      ],
    );
  });

  // Broken by: choosing a relay that is switched off while another host could do it.
  test("a host that is declared offline relays only if there is no other", () => {
    const relays = (...offline: string[]) =>
      relayOf({
        ...away,
        hosts: hosts.map((host) =>
          offline.includes(host.name) ? { ...host, state: "offline" } : host,
        ),
      })?.name;
    expect([relays(), relays("gate1"), relays("gate1", "gate2")]).toEqual([
      "gate1",
      "gate2",
      "gate1",
    ]);
  });

  test("a laptop that is always behind the same router needs no relay to the hosts there", () => {
    const home = hosts.slice(0, 3);
    const site = smallSite({
      hosts: home,
      peers: [{ name: "laptop", meshAddress: "10.9.8.200", behind: "home" }],
    });
    expect(relayOf(site)).toBeUndefined();
    const knows = planMesh(site).roaming[0]!.knows.map((k) => [k.connectTo, ...k.routes]);
    expect(knows.at(-1)).toEqual(["192.0.2.21", "10.9.8.21/32"]);
  });

  test("without a host that all can connect to, a laptop tries the others directly: it may be at home", () => {
    const site = smallSite({ hosts: [{ ...node1!, behind: "home" }] });
    expect(relayOf(site)).toBeUndefined();
    expect(planMesh(site).roaming[0]!.knows.map((k) => [k.connectTo, ...k.routes])).toEqual([
      ["192.0.2.21", "10.9.8.21/32"],
    ]);
  });

  test("tinc needs no relay", () =>
    expect(relayOf({ ...away, mesh: { ...away.mesh, carriers: ["tinc"] } })).toBeUndefined());
});
