/** Rules for the graph of any site that the inventory accepts; fast-check generates the sites. */
import fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import { InventoryError } from "../../inventory/inventory-error";
import type { Role, Site } from "../../inventory/site";
import { type AnyKind, loadKinds } from "../../provider/kinds/registry";
import { everyArtifact } from "../support/artifacts";
import { datacentreOf } from "../support/datacentre";
import { ancestors, canonical, unordered } from "../support/graph";
import { record } from "../support/record";
import { inventoryOf, type Part } from "./support/inventory-of";

const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 3 });
const ROUTERS = ["home", "office"];

const host = fc.record<Part>(
  {
    roles: fc.subarray(["load-balancer", "worker", "storage", "monitoring"] as const),
    behind: fc.constantFrom(...ROUTERS),
    facing: fc.constantFrom("home", "internet"),
    state: fc.constantFrom("present", "present", "offline"),
    user: fc.constantFrom("root", "pi"),
    port: fc.constantFrom(22, 2222),
    jump: fc.constant("h0"),
  },
  { requiredKeys: ["roles"] },
);

/** Without load-balancer, which listens on the same port. */
const asControlPlane = (roles: readonly Role[]): readonly Role[] => [
  ...roles.filter((role) => role !== "load-balancer"),
  "control-plane",
];

/** Hosts h0, h1 ..., the last of which are control planes, and the same hosts in another order. */
const hosts = fc
  .record({
    parts: fc.array(host, { minLength: 1, maxLength: 6, size: "max" }),
    controlPlanes: fc.constantFrom(0, 1, 3, 5),
  })
  .chain(({ parts, controlPlanes }) => {
    const named = parts.map((part, n): [string, Part] => [
      `h${n}`,
      {
        ...part,
        // Others use it as their jump host.
        ...(n === 0 && { jump: undefined, state: undefined }),
        // Ceph needs the default port.
        ...(part.roles!.includes("storage") && { port: undefined }),
        roles: n < parts.length - controlPlanes ? part.roles! : asControlPlane(part.roles!),
        address: `192.168.1.${n + 10}`,
        mesh: `10.66.0.${n + 10}`,
      },
    ]);
    return fc
      .shuffledSubarray(named, { minLength: named.length })
      .map((shuffled) => [named, shuffled].map((list) => Object.fromEntries(list)));
  });

const mesh = fc.record({
  kind: fc.constantFrom("wireguard", "tinc", "both"),
  network: fc.constant("10.66.0.0/24"),
});

const peers = maybe(
  fc.record({ mesh: fc.constant("10.66.0.100"), behind: maybe(fc.constantFrom(...ROUTERS)) }),
).map((peer) => (peer === undefined ? {} : { peers: { laptop: peer } }));

/**
 * A site, and the same one with its hosts in another order; undefined if the inventory refuses it.
 */
const sites = fc
  .record({ hosts, mesh, peers, releases: fc.boolean() })
  .map(({ hosts: [inOrder, shuffled], mesh, peers, releases }) => {
    const more = {
      mesh,
      ...peers,
      ...(releases && {
        releases: { visits: { chart: "charts/visits", expose: { port: 80, nodePort: 30080 } } },
      }),
    };
    try {
      return { site: inventoryOf(inOrder!, more), again: inventoryOf(shuffled!, more) };
    } catch (error) {
      if (error instanceof InventoryError) return undefined;
      throw error;
    }
  })
  .filter((pair) => pair !== undefined);

const graphOf = async (site: Site) =>
  (await record(() => datacentreOf(site.name, { site, artifacts: everyArtifact() }).outputs))
    .resources;

let kinds: ReadonlyMap<string, AnyKind>;
beforeAll(async () => {
  kinds = await loadKinds();
});

// Broken by: leaving hosts in the order they are written, or making all control planes wait for the
// cluster only.
test("the graph has no cycles, ignores the order of hosts, and no kind refuses a resource", async () => {
  await fc.assert(
    fc.asyncProperty(sites, async ({ site, again }) => {
      const resources = await graphOf(site);
      expect(ancestors(resources).size).toBe(resources.length);
      const refused = resources.flatMap(
        ({ type, inputs }) =>
          kinds.get(type)?.check?.({ dropIns: {}, unitText: "", ...inputs }) ?? [],
      );
      expect(refused).toEqual([]);
      expect(canonical(await graphOf(again))).toEqual(canonical(resources));

      const controlPlanes = resources
        .filter((r) => r.type === "croft:kubernetes:ControlPlane")
        .map((resource) => [resource]);
      expect(unordered(resources, controlPlanes)).toEqual([]);
    }),
    { numRuns: 20 },
  );
}, 300_000);
