import { createHash } from "node:crypto";
import { join } from "node:path";

/** What the twin needs to know about a host in the inventory. */
export interface HostFacts {
  readonly name: string;
  /** Address in the inventory, if it gives one. */
  readonly address?: string;
  /** Paths like /dev/disk/by-id/... */
  readonly disks: readonly string[];
}

export interface TwinNetwork {
  /** Docker network and bridge. */
  readonly name: string;
  readonly bridge: string;
  /** CIDR, always a /24. */
  readonly subnet: string;
  /** The workstation's own address in it. */
  readonly gateway: string;
}

export interface TwinDisk {
  /** Path on the host, as in the inventory. */
  readonly id: string;
  /** The sparse file on the workstation that stores it. */
  readonly file: string;
}

export interface TwinHost {
  readonly name: string;
  readonly container: string;
  readonly varVolume: string;
  readonly address: string;
  readonly disks: readonly TwinDisk[];
}

export interface TwinPlan {
  readonly stack: string;
  readonly network: TwinNetwork;
  /** Sorted by name. */
  readonly hosts: readonly TwinHost[];
}

/** Name of the volume for a host's /var. */
export const varVolumeOf = (stack: string, host: string): string => `croft-${stack}-${host}-var`;

/** Name of the volume that all hosts share in place of a NAS. */
export const nasVolumeOf = (stack: string): string => `croft-${stack}-nas`;

/** File that stores a host's disk. @param index position among the host's sorted disk ids */
export const diskFile = (folder: string, host: string, index: number): string =>
  join(folder, `${host}-disk${index}.img`);

/**
 * One container per host, on a network of the stack's own. An existing host keeps its address. A
 * new one gets its address from the inventory if that lies in this network, or else the next free
 * one from .101 up, in name order.
 * @param diskFolder folder of the disk files
 * @param existing hosts that exist already, including those that are no longer in the inventory
 * @throws Error when two hosts claim the same address, or there are more hosts than addresses
 */
export function planTwin(
  stack: string,
  hosts: readonly HostFacts[],
  diskFolder: string,
  existing: readonly TwinHost[] = [],
): TwinPlan {
  const network = twinNetwork(stack);
  const prefix = prefixOf(network);
  const sorted = [...hosts].sort((a, b) => (a.name < b.name ? -1 : 1));
  const addresses = new Map(existing.map((host) => [host.name, host.address]));
  const taken = new Map(existing.map((host) => [host.address, host.name]));
  const take = (host: HostFacts, address: string) => {
    const other = taken.get(address);
    if (other !== undefined) {
      throw new Error(`${host.name} and ${other} both have the address ${address}`);
    }
    taken.set(address, host.name);
    addresses.set(host.name, address);
  };
  const missing = () => sorted.filter((host) => !addresses.has(host.name));
  for (const host of missing()) {
    const own = ownAddress(host.address, prefix);
    if (own !== undefined) {
      take(host, own);
    }
  }
  const free = Array.from({ length: 154 }, (_, i) => `${prefix}${101 + i}`);
  for (const host of missing()) {
    const address = free.find((candidate) => !taken.has(candidate));
    if (address === undefined) {
      throw new Error(`${stack}: no address left for ${host.name} in ${network.subnet}`);
    }
    take(host, address);
  }
  return {
    stack,
    network,
    hosts: sorted.map((host) => ({
      name: host.name,
      container: `croft-${stack}-${host.name}`,
      varVolume: varVolumeOf(stack, host.name),
      address: addresses.get(host.name) ?? "",
      disks: [...host.disks]
        .sort()
        .map((id, index) => ({ id, file: diskFile(diskFolder, host.name, index) })),
    })),
  };
}

/**
 * The inventory's virtual IP if it is in the twin's network, or else .100, which is never assigned
 * automatically.
 */
export function twinVirtualIp(address: string, network: TwinNetwork): string {
  const prefix = prefixOf(network);
  return ownAddress(address, prefix) ?? `${prefix}100`;
}

const prefixOf = (network: TwinNetwork): string => network.subnet.replace(/0\/24$/, "");

/** The host part is 2 to 254: .1 is the workstation, and .0 and .255 are not host addresses. */
function ownAddress(address: string | undefined, prefix: string): string | undefined {
  if (!address?.startsWith(prefix)) {
    return undefined;
  }
  const last = Number(address.slice(prefix.length));
  return Number.isInteger(last) && last >= 2 && last <= 254 ? address : undefined;
}

/**
 * 10.77.0.0/24 for `lab`. Other stacks get a /24 of 10.77.0.0/16 by hash, so that several labs can
 * run side by side. None of them overlaps with the site it stands for, which the workstation may
 * have to reach at the same time.
 */
export function twinNetwork(stack: string): TwinNetwork {
  const hash = createHash("sha256").update(stack).digest();
  const third = stack === "lab" ? 0 : 1 + (hash.readUInt16BE(0) % 254);
  return {
    name: `croft-${stack}`,
    bridge: `croft${third}`, // an interface name has at most 15 characters; a stack's may have more
    subnet: `10.77.${third}.0/24`,
    gateway: `10.77.${third}.1`,
  };
}
