/** test/lab/upgrades/released-plain-site has a real connection. */
import { expect, test } from "vitest";
import {
  cutOffs,
  type PodConnections,
} from "#components/addons/network-policies/kinds/connections/cut-offs";
import { planPolicies } from "#components/addons/network-policies/plan";
import { siteOf } from "#test/support/stacks";
import { image, inventory, page } from "./inventory";

const pod = (
  namespace: string,
  address: string,
  connections: Partial<PodConnections> = {},
): PodConnections => ({
  ...{ namespace, name: `${namespace}-0`, labels: {}, address, incoming: [], outgoing: [] },
  ...connections,
});

function found(releases: object, ...pods: PodConnections[]) {
  const site = siteOf(inventory(releases));
  const namespaces = Object.fromEntries(
    site.releases.map(({ name, namespace }) => [name, namespace]),
  );
  return cutOffs(
    { policies: planPolicies(site), namespaces, clusterNetworks: ["10.244.0.0/16"] },
    pods,
  );
}

const database = pod("db", "10.244.0.2", { incoming: [["10.244.0.3", 5432]] });

test("a release that is not admitted is named until it is", () => {
  const pods = [database, pod("wiki", "10.244.0.3")];
  expect(found({ db: { image }, wiki: { image } }, ...pods)).toEqual([
    {
      text: expect.stringContaining("add wiki to releases.db.networkPolicy.from"),
      canBeAdmitted: true,
    },
  ]);
  expect(
    found({ db: { image, networkPolicy: { from: ["wiki"] } }, wiki: { image } }, ...pods),
  ).toEqual([]);
});

test("a pod of no release is named too, but Traefik and the node are not", () => {
  expect(found({ db: { image } }, database, pod("own", "10.244.0.3"))).toEqual([
    { text: expect.stringContaining("the pod own/own-0 is connected"), canBeAdmitted: false },
  ]);
  expect(found({ db: { image } }, database, pod("croft-web", "10.244.0.3"))).toEqual([]);
  expect(found({ db: { image } }, database)).toEqual([]);
});

test("a public release's connection to the home network is named until `to` has it", () => {
  const outgoing = [
    ["192.168.1.5", 445],
    ["203.0.113.99", 443],
  ] as const;
  const blog = { image, page: page("internet") };
  const pods = [pod("blog", "10.244.0.2", { outgoing })];
  expect(found({ blog }, ...pods)).toMatchObject([
    { text: expect.stringContaining("port 445 of 192.168.1.5") },
  ]);
  expect(found({ blog: { ...blog, networkPolicy: { to: ["192.168.1.5"] } } }, ...pods)).toEqual([]);
});
