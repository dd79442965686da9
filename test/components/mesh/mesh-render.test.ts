/**
 * The mesh's files, byte for byte. What wg and tincd make of them is shown on machines (test/lab).
 */
import { expect, test } from "vitest";
import { planMesh } from "#components/mesh/plan";
import { renderTincNode, renderTincPeer, renderTincRoaming } from "#components/mesh/render-tinc";
import { renderInterface, renderRoaming } from "#components/mesh/render-wireguard";
import { routeAtUp } from "#components/mesh/render-up";
import { golden } from "../../support/golden";
import { host, smallSite, withCarriers } from "../../support/site";

const plan = planMesh(smallSite());
const publicKeys = Object.fromEntries(plan.hosts.map((h) => [h.name, `PUBLIC-KEY-OF-${h.name}=`]));

test("wg0.conf of node1", () =>
  expect(renderInterface(plan, "SECRET-OF-node1=")).toBe(golden("mesh/node1.conf")));

test("wg0.conf of node1 holds no other secret", () =>
  expect(renderInterface(plan, "[secret]")).toBe(golden("mesh/node1.redacted.conf")));

test("the laptop's configuration", () =>
  expect(renderRoaming(plan, plan.roaming[0]!, "SECRET-OF-laptop=", publicKeys)).toBe(
    golden("mesh/laptop.conf"),
  ));

test("the laptop's configuration holds no other secret", () =>
  expect(renderRoaming(plan, plan.roaming[0]!, "[secret]", publicKeys)).toBe(
    golden("mesh/laptop.redacted.conf"),
  ));

const tincPlan = planMesh(withCarriers("tinc", "wireguard"));
const tincKey = (name: string) =>
  `-----BEGIN PUBLIC KEY-----\nOF ${name}\n-----END PUBLIC KEY-----\n`;
const tincKeys = Object.fromEntries(
  [...tincPlan.hosts, ...tincPlan.roaming].map(({ name }) => [name, tincKey(name)]),
);
const pairOf = (host: string, peer: string) =>
  tincPlan.pairs.find((pair) => pair.host === host && pair.peer.name === peer)!;
/** Several files as one text, as `head` prints them. */
const heads = (files: Readonly<Record<string, string>>) =>
  Object.entries(files)
    .map(([path, text]) => `==> ${path} <==\n${text}`)
    .join("\n");

test("tinc's files on node1", () =>
  expect(heads(renderTincNode(tincPlan, tincPlan.hosts[2]!, tincKey("node1")))).toBe(
    golden("mesh/tinc-node1.txt"),
  ));

test("node1's tinc files for a host and for the laptop", () =>
  expect(
    ["gate1", "laptop"]
      .map((peer) => heads(renderTincPeer(tincPlan, pairOf("node1", peer), tincKey(peer))))
      .join("\n"),
  ).toBe(golden("mesh/tinc-peers.txt")));

test("the laptop's tinc files", () =>
  expect(heads(renderTincRoaming(tincPlan, tincPlan.roaming[0]!, "SECRET\n", tincKeys))).toBe(
    golden("mesh/tinc-laptop.txt"),
  ));

test("a dash in a host's name becomes an underscore in tinc's", () => {
  const site = smallSite({ hosts: [host("a-b-c", 9, ["worker"])], peers: [] });
  const [member] = planMesh(site).hosts;
  expect(Object.keys(renderTincNode(planMesh(site), member!, "KEY"))).toContain("hosts/a_b_c");
});

// Broken by: a source address in an IPv6 route, with which Ceph does not find its network on the
// host.
test("the routes that an interface gets at its start, in IPv4 and IPv6", () => {
  const six = planMesh(
    smallSite({
      mesh: { ...smallSite().mesh, network: "fd09::/64" },
      hosts: [{ ...host("a", 9, ["worker"]), meshAddress: "fd09::9" }],
      peers: [],
    }),
  );
  expect(routeAtUp(six, six.hosts[0]!, "wg0")).toContain("fd09::/64 dev wg0 proto static metric");
  const node = { ...six.hosts[0]!, services: "fd96::/112" };
  expect(routeAtUp(six, node, "wg0")).toContain(
    '; ip route replace fd96::/112 dev wg0 proto static metric "$metric"; }',
  );
  expect(routeAtUp(plan, plan.hosts[0]!, "wg0")).toContain(
    `10.9.8.0/24 dev wg0 src ${plan.hosts[0]!.meshAddress} metric`,
  );
});
