/**
 * Unusual sites that somebody may declare: each is accepted, its graph has no cycles, and the kinds
 * accept all its resources. What the machines do with them is not tested here.
 */
import { beforeAll, describe, expect, test } from "vitest";
import type { Role, Site } from "../../inventory/site";
import { type AnyKind, loadKinds } from "../../provider/kinds/registry";
import { everyArtifact } from "../support/artifacts";
import { datacentreOf } from "../support/datacentre";
import { ancestors } from "../support/graph";
import { record } from "../support/record";
import { inventoryOf } from "./support/inventory-of";

const everything: readonly Role[] = ["control-plane", "worker", "storage"];

const exposed = {
  releases: { visits: { chart: "charts/visits", expose: { port: 80, nodePort: 30080 } } },
};

const sites: readonly (readonly [title: string, site: () => Site])[] = [
  ["one host without a role", () => inventoryOf({ only: {} })],
  ["one host with all roles of a node", () => inventoryOf({ only: { roles: everything } })],
  // Broken by: finding properties that every object inherits.
  [
    "one host named like a property of every object",
    () => inventoryOf({ constructor: { roles: everything } }),
  ],
  ["a balancer and nothing behind it", () => inventoryOf({ gate: { roles: ["load-balancer"] } })],
  [
    "storage without a cluster",
    () => inventoryOf({ a: { roles: ["storage"] }, b: { roles: ["storage"] } }),
  ],
  [
    "a balancer that is also worker and storage host",
    () =>
      inventoryOf(
        {
          brain: { roles: ["control-plane"] },
          rest: { roles: ["load-balancer", "worker", "storage"] },
        },
        exposed,
      ),
  ],
  [
    "IPv6 only, in long form and upper case",
    () =>
      inventoryOf(
        {
          gate: { roles: ["load-balancer"], address: "2001:DB8:0::1", mesh: "FD66:0:0::A" },
          only: { roles: everything, address: "2001:DB8:0:0::2" },
        },
        exposed,
        true,
      ),
  ],
  [
    "a chain of jump hosts with different SSH ports",
    () =>
      inventoryOf({
        gate: { port: 2222 },
        inner: { roles: ["control-plane", "worker"], jump: "gate", port: 65535 },
        last: { roles: ["worker"], jump: "inner" },
      }),
  ],
  [
    "hosts behind two routers, and a third one for tinc's detour",
    () =>
      inventoryOf(
        { home: { roles: everything, behind: "home" }, office: { behind: "office" }, edge: {} },
        { mesh: { kind: "tinc", network: "10.66.0.0/24" } },
      ),
  ],
  [
    "a tunnel that ends on the workstation",
    () => inventoryOf({ far: { address: "127.0.0.1", port: 2201, behind: "tunnel" }, near: {} }),
  ],
  [
    "hosts simulated by one machine",
    () => inventoryOf({ a: { address: "127.1.0.1" }, b: { address: "127.1.0.2" } }),
  ],
  [
    "all hosts offline",
    () => inventoryOf({ a: { roles: everything, state: "offline" }, b: { state: "offline" } }),
  ],
  [
    "all hosts facing the internet",
    () =>
      inventoryOf({
        gate: { roles: ["load-balancer"], facing: "internet" },
        only: { roles: everything, facing: "internet" },
      }),
  ],
  [
    "the longest allowed names",
    () =>
      inventoryOf(
        { ["h".repeat(63)]: { roles: everything }, ["g".repeat(63)]: { roles: ["load-balancer"] } },
        {
          site: "s".repeat(63),
          releases: { ["r".repeat(53)]: { chart: "charts/visits", namespace: "n".repeat(63) } },
        },
      ),
  ],
  [
    "a mesh network of two addresses",
    () =>
      inventoryOf(
        { a: { roles: everything }, b: { roles: ["worker"] } },
        { mesh: { kind: "both", network: "10.66.0.10/31" } },
      ),
  ],
];

let kinds: ReadonlyMap<string, AnyKind>;
beforeAll(async () => {
  kinds = await loadKinds();
});

describe.each(sites)("%s", (_, site) => {
  test("the graph has no cycles, and no kind refuses a resource", async () => {
    const made = site();
    const { resources } = await record(
      () => datacentreOf(made.name, { site: made, artifacts: everyArtifact() }).outputs,
    );
    expect(ancestors(resources).size).toBe(resources.length);
    const refused = resources.flatMap(({ type, name, inputs }) =>
      (kinds.get(type)?.check?.({ dropIns: {}, unitText: "", ...inputs }) ?? []).map(
        ({ property, reason }) => `${type} ${name} ${property}: ${reason}`,
      ),
    );
    expect(refused).toEqual([]);
  });
});

// Broken by: leaving this check to each layer, since by then the run has already changed hosts.
test("versions without artifacts are refused together, before the first resource", async () => {
  const site = inventoryOf({ only: { roles: everything } });
  const other = {
    ...site,
    kubernetes: { ...site.kubernetes!, version: "v1.36.99" },
    storage: { ...site.storage!, version: "99.1.0" },
  };
  await expect(
    record(() => void datacentreOf("home", { site: other, artifacts: everyArtifact() })),
  ).rejects.toThrow(
    [
      'croft:index:Datacentre "home" cannot be built:',
      "  kubernetes.version: is v1.36.99, but the artifacts are v1.36.2",
      "  storage.version: is 99.1.0, but the artifacts are 20.2.6",
    ].join("\n"),
  );
});
