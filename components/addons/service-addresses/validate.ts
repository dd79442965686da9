import { addressesIn, parseRange, stemOf } from "#inventory/address-range";
import {
  type ValidationContext,
  type InventoryLayer,
  type Listener,
  tcp,
} from "#inventory/validate/contract";
import { networkAround } from "#inventory/validate/networks";
import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isNode } from "#inventory/site";
import { announcers, speakerPorts } from "./plan";

const rangesPath: Path = ["kubernetes", "serviceAddresses"];

export function addressesListeners({ inventory }: Draft, host: DraftHost): Listener[] {
  if (inventory.kubernetes?.serviceAddresses === undefined || !isNode(host)) return [];
  const { members, health } = speakerPorts;
  return [...tcp("MetalLB", members, health), { port: members, protocol: "udp", who: "MetalLB" }];
}

export function addressesFindings(draft: Draft, { layers }: ValidationContext): Finding[] {
  const ofRanges = rangeFindings(draft, layers);
  return ofRanges.length > 0 ? ofRanges : releaseFindings(draft);
}

/** The owner of each address that the inventory declares. */
function owners({ inventory, hosts }: Draft): Map<string | undefined, string> {
  return new Map([
    ...hosts.map(({ name, address }) => [address, `the address of hosts.${name}`] as const),
    ...Object.entries(inventory.neighbours ?? {}).map(
      ([name, neighbour]) => [neighbour?.address, `the address of neighbours.${name}`] as const,
    ),
    [inventory.kubernetes?.address, "`kubernetes.address`"],
  ]);
}

/** Suggests a range that contains no address from the inventory. */
function advice(draft: Draft, stem: string): string {
  const taken = owners(draft);
  const free = [240, 220, 200, 180]
    .map((first) => `${stem}.${first}-${stem}.${first + 10}`)
    .find((range) => !addressesIn([range]).some((address) => taken.has(address)));
  return `write free addresses that the router does not hand out${free ? `, like ${free}` : ""}`;
}

function rangeFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const { inventory, hosts, rolesKnown } = draft;
  const { serviceAddresses: ranges, serviceNetwork } = inventory.kubernetes ?? {};
  if (ranges === undefined || !rolesKnown || !hosts.some(isNode)) return [];
  const removeAll = (reason: string) => [{ path: rangesPath, reason: `${reason}; remove this` }];
  if (serviceNetwork?.includes(":"))
    return removeAll("are IPv4, and the cluster's Services have IPv6 only");
  const atHome = hosts.filter((host) => isNode(host) && host.facing === "home");
  if (atHome.length === 0)
    return removeAll("only nodes at home announce addresses, and there is none");
  const home = [...addressesIn(ranges), ...atHome.map(({ address }) => address)]
    .map((address) => stemOf(address))
    .find((stem) => stem !== undefined && announcers(hosts, stem).length > 0)!;
  const taken = owners(draft);
  return ranges.flatMap((text, index): Finding[] => {
    const range = parseRange(text ?? "");
    if (range === undefined) return [];
    const finding = (reason: string) => [{ path: [...rangesPath, index], reason }];
    if (range.stem !== home)
      return finding(`${text} is outside the home network, ${home}.0/24; ${advice(draft, home)}`);
    const around = networkAround(draft, layers, range.addresses[0]!);
    if (around !== undefined)
      return finding(`${text} lies in ${around.label}; write free addresses of the local network`);
    const used = range.addresses.find((address) => taken.has(address));
    return used === undefined
      ? []
      : finding(`${used} is ${taken.get(used)}; ${advice(draft, home)}`);
  });
}

function releaseFindings({ inventory, isRefused }: Draft): Finding[] {
  const ranges = inventory.kubernetes?.serviceAddresses;
  if (!inventory.kubernetes || isRefused(rangesPath) || ranges?.includes(undefined)) return [];
  const all = addressesIn(ranges ?? []);
  const releases = Object.entries(inventory.releases ?? {});
  const userOf = (address: string) =>
    releases.find(([, config]) => config?.address === address)?.[0];
  const free = all.find((address) => userOf(address) === undefined);
  const instead = free
    ? `write a free one, like ${free}`
    : "add one to `kubernetes.serviceAddresses` for it";
  return releases.flatMap(([name, { address, atAddress } = {}]): Finding[] => {
    const finding = (reason: string, field = "address") => [
      { path: ["releases", name, field], reason },
    ];
    if (address === undefined)
      return atAddress === undefined || isRefused(["releases", name, "address"])
        ? []
        : finding("is for a release with an `address`; remove this", "atAddress");
    if (ranges === undefined)
      return finding(
        `the cluster has no addresses to assign; add \`serviceAddresses: [${address}]\` to \`kubernetes\``,
      );
    if (!all.includes(address))
      return finding(`${address} is not in \`kubernetes.serviceAddresses\`; ${instead}`);
    const user = userOf(address);
    return user === name
      ? []
      : finding(`${address} is already used by releases.${user}; ${instead}`);
  });
}
