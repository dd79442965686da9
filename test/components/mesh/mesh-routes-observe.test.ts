/**
 * How a read interprets a host's routes and rules for the mesh. That the scripts change them is
 * shown on machines.
 */
import { expect, test } from "vitest";
import { routedServices, observeRoutes } from "#components/mesh/kinds/mesh-routes/observe";
import type { MeshRoutesInputs } from "#components/mesh/kinds/mesh-routes/resource";
import { differing } from "../../provider/support/differing";
import { said } from "./mesh-machine";
import { access } from "../../provider/support/world";

const routes: MeshRoutesInputs = {
  access,
  network: "10.9.8.0/24",
  source: "10.9.8.1",
  carriers: ["wg0", "tinc0"],
  atBoot: ["wg0", "tinc0"],
  peers: { nas: "10.9.8.2" },
  roaming: ["10.9.8.200"],
  services: "",
  exceptions: [],
};
/** As `ip route show root` of iproute2 6.1 prints them. */
const wg0 = "10.9.8.0/24 dev wg0 scope link src 10.9.8.1 metric 100 ";
const tinc0 = "10.9.8.0/24 dev tinc0 scope link src 10.9.8.1 metric 200 ";
const files = "tinc0 200\nwg0 100\n";

test("a member's address on another interface is an exception", () => {
  const addresses = "10.9.8.1/24 wg0\n10.9.8.1/24 tinc0\n10.9.8.2/32 lo\n";
  const facts = { routes: `${wg0}\n${tinc0}\n`, files, addresses };
  expect(observeRoutes(routes, { code: 0, stdout: "", stderr: "", facts })?.exceptions).toEqual([
    "address 10.9.8.2/32 on lo",
  ]);
});

test.each<[string, string, string, object | undefined]>([
  ["nothing differs", `${wg0}\n${tinc0}\n`, files, {}],
  ["the preferred carrier down", `${tinc0}\n`, files, { carriers: ["tinc0"] }],
  ["a missing file", `${wg0}\n${tinc0}\n`, "wg0 100\n", { atBoot: ["wg0"] }],
  [
    "a file without a metric",
    `${wg0}\n${tinc0}\n`,
    "tinc0 200\nwg0 \n",
    { atBoot: ['wg0 with metric ""', "tinc0"] },
  ],
  [
    "a file with an invalid metric",
    `${wg0}\n${tinc0}\n`,
    "tinc0 200\nwg0 evil\n",
    { atBoot: ['wg0 with metric "evil"', "tinc0"] },
  ],
  [
    "a file with another metric",
    `${wg0}\n${tinc0}\n`,
    "tinc0 300\nwg0 100\n",
    { atBoot: ["wg0", 'tinc0 with metric "300"'] },
  ],
  [
    "another order",
    `${wg0.replace("100", "300")}\n${tinc0}\n`,
    files,
    { carriers: ["tinc0", "wg0"] },
  ],
  [
    "another source",
    `${wg0.replace("src 10.9.8.1", "src 10.9.8.9")}\n${tinc0}\n`,
    files,
    { source: "10.9.8.9" },
  ],
  [
    "a peer's packets misrouted",
    `${wg0}\n${tinc0}\n10.9.8.2 via 192.0.2.66 dev eth0 \n`,
    files,
    { exceptions: ["10.9.8.2 via 192.0.2.66 dev eth0"] },
  ],
  [
    "a peer's packets sent two ways",
    `${wg0}\n${tinc0}\n10.9.8.2 \n\tnexthop via 192.0.2.2 dev eth0 weight 1 \n\tnexthop via 192.0.2.3 dev eth0 weight 1 \n`,
    files,
    {
      exceptions: [
        "10.9.8.2 nexthop via 192.0.2.2 dev eth0 weight 1 nexthop via 192.0.2.3 dev eth0 weight 1",
      ],
    },
  ],
  ["the laptop's own route", `${wg0}\n${tinc0}\n10.9.8.200 dev tinc0 metric 50 \n`, files, {}],
  [
    "the laptop's packets misrouted",
    `${wg0}\n${tinc0}\n10.9.8.200 dev eth0 metric 50 \n`,
    files,
    { exceptions: ["10.9.8.200 dev eth0 metric 50"] },
  ],
  ["none", "", "", undefined],
])("routes: %s", (_title, shown, stored, expected) =>
  expect(differing(routes, observeRoutes(routes, said({ routes: shown, files: stored })))).toEqual(
    expected,
  ),
);

/** As `ip -4 rule show` of iproute2 6.1 prints them. */
const usual = ["0:\tfrom all lookup local", "32766:\tfrom all lookup main"];

// Broken by: taking a VPN's rule for all traffic for one about the mesh, and removing it.
test.each([
  ["only the default ones", [], []],
  [
    "one peer's packets refused",
    ["32765:\tfrom all to 10.9.8.2 prohibit"],
    ["32765: from all to 10.9.8.2 prohibit"],
  ],
  [
    "another table for a part of the network",
    ["200:\tfrom all to 10.9.8.0/25 lookup 77"],
    ["200: from all to 10.9.8.0/25 lookup 77"],
  ],
  [
    "a host's own packets refused",
    ["32765:\tfrom 10.9.8.1 prohibit"],
    ["32765: from 10.9.8.1 prohibit"],
  ],
  [
    "a larger network refused",
    ["200:\tfrom all to 10.0.0.0/8 prohibit"],
    ["200: from all to 10.0.0.0/8 prohibit"],
  ],
  [
    "another table for all packets but one host's",
    ["200:\tnot from 10.9.8.1 lookup 77"],
    ["200: not from 10.9.8.1 lookup 77"],
  ],
  ["somebody else's network", ["200:\tfrom all to 10.9.9.0/24 lookup 77"], []],
  ["the mesh's packets to another network", ["200:\tfrom 10.9.8.1 to 10.9.9.0/24 lookup 77"], []],
  ["all traffic, as for a VPN", ["5209:\tnot from all fwmark 0xca6c lookup 51820"], []],
  ["all traffic except to private networks", ["200:\tnot from all to 10.0.0.0/8 lookup 77"], []],
  ["the main table for private networks", ["200:\tfrom all to 10.0.0.0/8 lookup main"], []],
])("rules: %s", (_title, added, exceptions) => {
  const shown = said({
    routes: `${wg0}\n${tinc0}\n`,
    rules: [...usual, ...added].join("\n"),
    files,
  });
  expect(observeRoutes(routes, shown)?.exceptions).toEqual(exceptions);
});

// Broken by: treating an IPv6 route, which names no source, as one with another source.
test.each([
  ["", {}],
  [" src fd09::9", { source: "fd09::9" }],
])("IPv6 routes%s", (way, expected) => {
  const of6 = { ...routes, network: "fd09::/64", source: "fd09::1", carriers: ["wg0"] };
  const shown = `fd09::/64 dev wg0 proto static${way} metric 100 pref medium\n`;
  const seen = observeRoutes(of6, said({ routes: shown, files: "wg0 100\n" }));
  expect(differing({ ...of6, atBoot: ["wg0"] }, seen)).toEqual(expected);
});

// As `ip -6 route show exact` of iproute2 6.1 prints it. Broken by: a node on which services have
// no route at all.
test.each([
  ["through the mesh", "fd96::/112 dev wg0 proto static metric 100 pref medium\n", {}],
  ["nowhere", "", { services: "no route" }],
  [
    "elsewhere",
    "fd96::/112 dev eth0 metric 1024 pref medium\n",
    { services: "fd96::/112 through eth0" },
  ],
])("IPv6 services are routed %s", (_title, shown, expected) => {
  const of6 = {
    ...routes,
    network: "fd09::/64",
    source: "fd09::1",
    carriers: ["wg0"],
    atBoot: ["wg0"],
  };
  const facts = {
    routes: "fd09::/64 dev wg0 proto static metric 100 pref medium\n",
    services: shown,
    files: "wg0 100\n",
  };
  const declared = { ...of6, services: "fd96::/112" };
  expect(differing(declared, observeRoutes(declared, said(facts)))).toEqual(expected);
});

// Broken by: taking a read's description of them, which a refresh keeps in the state, for a
// network.
test.each([
  ["fd96::/112", "fd96::/112"],
  ["fd96::/112 through eth0", "fd96::/112"],
  ["no route", ""],
  ["", ""],
])("services shown as %j have the network %j", (services, network) =>
  expect(routedServices({ services })).toBe(network),
);
