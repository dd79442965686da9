/**
 * What a host may already have that a mesh cannot live with: a VPN of the same name, or a firewall
 * that shuts it out.
 */
import { expect, test } from "vitest";
import { kind } from "#components/mesh/kinds/mesh-routes/kind";
import type { MeshRoutesInputs } from "#components/mesh/kinds/mesh-routes/resource";
import { scriptFrom } from "../../support/scripts";
import { FakeSession, access as accessOf } from "../kubernetes/fake-session";
import { StandInHost } from "../kubernetes/stand-in-host";
import { has } from "../../support/prerequisites";

const TAKEN = scriptFrom("components/mesh/kinds/mesh-routes/kind.sh", "read_taken");
const SHUT_OUT = scriptFrom("components/mesh/kinds/mesh-routes/kind.sh", "read_shut_out");

const access = accessOf("a");
const routes: MeshRoutesInputs = {
  access,
  network: "10.9.8.0/24",
  source: "10.9.8.1",
  carriers: ["wg0"],
  atBoot: ["wg0"],
  peers: {},
  roaming: [],
  services: "",
  exceptions: [],
};
const refusals = async (facts: Record<string, string>, live?: MeshRoutesInputs) =>
  (await kind.refuse!(new FakeSession({ a: facts }), routes, live)).join("\n");

// Broken by: overwriting it, or taking what Croft has made for somebody else's after a loss of the
// state.
test.each([
  ["a VPN of its own", { "mesh/wg0.conf": "[Interface]\nAddress = 10.1.1.1/24\n" }, "yes"],
  ["Croft's own", { "mesh/wg0.conf": "PostUp = ls /etc/wireguard/%i.d/*.conf\n" }, undefined],
  ["an interface without a file", { "net/wg0/mtu": "1420\n" }, "yes"],
  ["an interface whose file is gone", { "net/wg0/mtu": "1420\n", "mesh/wg0.d/a": "" }, undefined],
  ["none", {}, undefined],
])("wg0 on the host: %s", async (_title, files, taken) => {
  const host = new StandInHost({}, files as Record<string, string>);
  const text = TAKEN.replaceAll("=/etc/wireguard/", "=/etc/croft/mesh/");
  const { facts } = await host.probe(access, { text });
  expect(facts["taken"]).toBe(taken);
  expect(await refusals(facts)).toMatch(taken ? /own called wg0.* another mesh\.port/ : /^$/);
  expect(await refusals(facts, { ...routes, carriers: [] })).toBe("");
});

const input = (policy: string, rules: string) =>
  `table inet f { chain in { type filter hook input priority 0; policy ${policy}; ${rules} }; }`;
const ssh = "ct state established accept; tcp dport 22 accept;";

// Broken by: looking at the policy alone, or at Croft's own table, which names the interface in
// another place.
test.runIf(has("nft")).each([
  ["no rules", "", ""],
  ["a policy that drops", input("drop", ssh), "wg0"],
  ["a last rule that refuses", input("accept", `${ssh} counter reject;`), "wg0"],
  ["the mesh allowed", input("drop", `${ssh} iifname { "cni0", "wg0" } accept;`), ""],
  [
    "the mesh named by Croft's own table only",
    `table inet croft { chain c { iifname "wg0" accept; }; }\n${input("drop", ssh)}`,
    "wg0",
  ],
])("a host's firewall: %s", async (_title, rules, expected) => {
  const host = new StandInHost();
  const text = `unshare -n sh -c "$shell"`;
  const shell = `fact() { :; }; factf() { cat; }\nprintf '%s' '${rules}' | nft -f -\ncarriers=wg0\n${SHUT_OUT}`;
  const { stdout } = await host.probe(access, { text, vars: { shell } });
  expect(stdout.trim()).toBe(expected);
});

test("a firewall that shuts the mesh out is refused at first, and a warning later", async () => {
  const facts = { shut_out: "wg0\n", firewall: "ufw", files: "wg0 100\n" };
  const advice = /ufw allow in on wg0; ufw allow in on cni0; .*; ufw allow 6443\/tcp" there$/;
  expect(await refusals(facts)).toMatch(advice);
  const live = await kind.read(new FakeSession({ a: facts }), routes);
  expect(live?.warnings?.join()).toMatch(advice);
});
