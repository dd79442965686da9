/** Interface of each carrier of the mesh, the same on every host. */
export const meshInterfaces = { wireguard: "wg0", tinc: "tinc0" } as const;

/** The unit that follows `wg-quick` on an interface. */
export const setupUnit = (interfaceName: string) => `croft-${interfaceName}.service`;

/** tinc's own name for the network: names a folder and a unit, and is visible nowhere else. */
export const tincNetwork = "croft";

/**
 * A host's name as a tinc node, which allows only letters, digits and "_". Unique, since no host's
 * name contains "_".
 */
export function tincNode(name: string): string {
  return name.replaceAll("-", "_");
}
