/** Sites for tests that need less than the lab. */
import { stringify } from "yaml";
import { twinNetwork } from "#lab/twin/plan";
import { LabSite } from "./site";

/** The address in a twin's network that ends in this number. */
export const addressIn = (stack: string, last: number) =>
  twinNetwork(stack).gateway.replace(/\d+$/, String(last));

/** A host's `address` and `mesh`, which both end in this number. */
export const addressesIn = (stack: string, last: number) => ({
  address: addressIn(stack, last),
  mesh: `10.66.0.${last}`,
});

/** The section for a cluster with the versions that every lab has. */
export const kubernetes = { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 };

/**
 * An inventory with a mesh and these hosts, whose addresses end in 11, 12 and so on. Each storage
 * host has one disk.
 * @param roles by host
 */
export function inventoryOf(
  stack: string,
  roles: Readonly<Record<string, readonly string[]>>,
  sections: object = {},
): string {
  const hosts = Object.entries(roles).map(([name, roles], n) => {
    const disks = roles.includes("storage") ? [`/dev/disk/by-id/croft-${name}-disk0`] : undefined;
    return [name, { class: "box", roles, ...addressesIn(stack, 11 + n), disks }] as const;
  });
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64" } },
    hosts: Object.fromEntries(hosts),
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    ...sections,
  };
  return stringify(inventory, { aliasDuplicateObjects: false });
}

/** Declares that inventory, and converges its twin. `LabSite.remove` removes both. */
export function raiseOwnSite(...args: Parameters<typeof inventoryOf>): Promise<LabSite> {
  const [stack] = args;
  LabSite.declare(stack, inventoryOf(...args));
  return LabSite.raise(stack);
}
