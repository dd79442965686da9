/** A CoreDNS replica on each node. That the scheduler and kube-proxy obey is tested in the lab. */
import { expect, test } from "vitest";
import { kind } from "#components/kubernetes/kinds/kubernetes-cluster/kind";
import { whileReplacingAddons } from "#components/kubernetes/live/addons/addons";
import {
  type DnsPlacement,
  preferringSameNode,
  withPlacement,
} from "#components/kubernetes/live/addons/dns";
import { inputs, member, serving } from "./cluster-inputs";
import { access, FakeSession } from "./fake-session";
import { type Addon, complete, list, nameOf, recordOf } from "./kubeadm-addons";

const isDns = (addon: Addon) => ["Deployment/coredns", "Service/kube-dns"].includes(nameOf(addon));

/** kubeadm's objects, with this placement. */
const placed = (placement: DnsPlacement) =>
  complete.map((addon) => {
    if (!isDns(addon)) return addon;
    return (
      addon.kind === "Service" ? preferringSameNode(addon) : withPlacement(addon, placement)
    ) as Addon;
  });

const onThree = { dnsHosts: 3, dnsTolerations: ["gpu"] };
const spread = placed(onThree);
const edited = (from: string, to: string) =>
  JSON.parse(JSON.stringify(spread).replace(from, to)) as Addon[];

const found = async (live: readonly Addon[]) => list([...live, await recordOf(complete)]);

/** The objects that a session has replaced last. */
const replacedBy = ({ ran }: FakeSession) =>
  (ran.at(-1)?.stdin.match(/\{.*/g) ?? []).map((json) => JSON.parse(json) as Addon);

test.each([
  [
    "as kubeadm creates them",
    complete,
    { dnsHosts: 1, dnsTolerations: undefined, addons: "in place" },
  ],
  ["spread", spread, { ...onThree, addons: "in place" }],
  [
    "spread by another rule",
    edited('"maxSkew":1', '"maxSkew":5'),
    { ...onThree, addons: expect.stringMatching(/^edited: .*maxSkew/) },
  ],
  [
    "behind a Service that prefers no node",
    edited('"trafficDistribution":"PreferSameNode"', ""),
    { ...onThree, addons: expect.stringMatching(/^edited: Service.kube-dns .*PreferSameNode/) },
  ],
])("CoreDNS replicas: %s", async (_, live, expected) => {
  const session = new FakeSession({ a: { ...member, found: await found(live) } });
  expect((await kind.read(session, { ...inputs(), ...onThree }))!.inputs).toMatchObject(expected);
});

const placedOnThree = [
  {
    spec: {
      replicas: 3,
      template: {
        spec: {
          tolerations: [{ key: "gpu", operator: "Exists" }],
          topologySpreadConstraints: [{ maxSkew: 1, minDomains: 3 }],
        },
      },
    },
  },
  { spec: { trafficDistribution: "PreferSameNode" } },
];

test.each([
  ["on a cluster with three nodes", complete, onThree, placedOnThree],
  [
    "after two have left",
    spread,
    { dnsHosts: 1 },
    [{ spec: { replicas: 2 } }, { kind: "Service" }],
  ],
  ["when they are right", spread, onThree, []],
])("the placement of CoreDNS is updated: %s", async (_, live, placement, expected) => {
  const session = new FakeSession({ a: { ...serving, found: await found(live) } });
  await kind.update(session, inputs(), { ...inputs(), ...placement }, ["dnsHosts"]);
  expect(replacedBy(session)).toMatchObject(expected);
});

// Broken by: failing here, before the control planes that would bring the API back.
test("a host that is declared offline during an outage of the API does not fail the run", async () => {
  const session = new FakeSession({ a: member });
  await kind.update(session, inputs(), { ...inputs(), dnsHosts: 2 }, ["dnsHosts"]);
  expect(session.ran).toEqual([]);
});

test("the record holds the objects as kubeadm creates them", async () => {
  expect(await recordOf(spread)).toEqual(await recordOf(complete));
});

test("the placement is restored after kubeadm has replaced the objects", async () => {
  const facts = { found: await found(spread) };
  const session = new FakeSession({ a: facts });
  await whileReplacingAddons(session, access("a"), async () => {
    facts.found = await found(complete);
  });
  expect(replacedBy(session)).toMatchObject(placedOnThree);
});
