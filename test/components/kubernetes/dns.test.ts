/** CoreDNS replicas on several hosts. That the scheduler obeys the rule is tested in the lab. */
import { expect, test } from "vitest";
import { kind } from "../../../components/kubernetes/kinds/kubernetes-cluster/kind";
import { hostsOfDns, spreadOver } from "../../../components/kubernetes/live/addons/dns";
import { inputs, member, serving } from "./cluster-inputs";
import { FakeSession } from "./fake-session";
import { type Addon, complete, deployment, list, nameOf, recordOf } from "./kubeadm-addons";

const spread = spreadOver(deployment(2), 2) as Addon;
const loose = deployment(2);

const edited = JSON.parse(JSON.stringify(spread).replace('"maxSkew":1', '"maxSkew":5')) as Addon;

const withDeployment = (one: Addon) =>
  complete.map((it) => (nameOf(it) === "Deployment/coredns" ? one : it));
/** A cluster whose Deployment is this one. @param noted the one at the time of the record */
const found = async (one: Addon, noted = loose) =>
  list([...withDeployment(one), await recordOf(withDeployment(noted))]);

const declared = { ...inputs(), dnsHosts: 2 };

test.each([
  ["as kubeadm creates them", loose, { dnsHosts: 1, addons: "in place" }],
  ["spread", spread, { dnsHosts: 2, addons: "in place" }],
  ["spread by another rule", edited, { dnsHosts: 2, addons: expect.stringMatching(/^edited: /) }],
])("CoreDNS replicas: %s", async (_, live, expected) => {
  const session = new FakeSession({ a: { ...member, found: await found(live) } });
  expect((await kind.read(session, declared))!.inputs).toMatchObject(expected);
});

test.each([
  ["on a cluster with a second node", loose, 2, [2]],
  ["after the second node has left", spread, 1, [1]],
  ["when they are right", spread, 2, []],
])("the spread of CoreDNS replicas is updated: %s", async (_, live, dnsHosts, expected) => {
  const session = new FakeSession({ a: { ...serving, found: await found(live) } });
  await kind.update(session, inputs(), { ...inputs(), dnsHosts }, ["dnsHosts"]);
  const written = session.ran.map(({ stdin }) => JSON.parse(stdin.replace(/^\S+ /, "")) as Addon);
  expect(written.map(hostsOfDns)).toEqual(expected);
});

// Broken by: an upgrade, after which the record is made from the live object.
test("the record holds the Deployment as kubeadm creates it", async () => {
  expect(await recordOf(withDeployment(spread))).toEqual(await recordOf(withDeployment(loose)));
});
