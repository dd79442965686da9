import type { Draft, DraftHost } from "../draft";
import type { Finding, Path } from "../fault";
import {
  bits,
  canonical,
  contains,
  isLoopback,
  isOwn,
  isPrivate,
  lastAddress,
  parseAddress,
  parseNetwork,
} from "../network";
import { inWrittenOrder } from "./order";
import { nowhereReason } from "./places";

/** No two machines share an address, and mesh addresses are in the mesh's network. */
export function addressFindings(draft: Draft, isOverlaid: (path: Path) => boolean): Finding[] {
  return [...lanFindings(draft, isOverlaid), ...meshAddressFindings(draft, isOverlaid)];
}

function lanFindings({ hosts, inventory }: Draft, isOverlaid: (path: Path) => boolean): Finding[] {
  const sshTargets = new Map<string, string>();
  const meshEndpoints = new Map<string, string>();
  const pathOf = (name: string) => ["hosts", name, "address"];
  const names = Object.keys(inventory.hosts ?? {});
  return inWrittenOrder(names, pathOf, isOverlaid).flatMap((name): Finding[] => {
    const host = hosts.find((candidate) => candidate.name === name);
    if (host?.address === undefined) return [];
    const nowhere = unreachableReason(host, hosts);
    const finding = (reason: string) => [{ path: pathOf(name), reason }];
    if (nowhere !== undefined) return finding(nowhere);
    const { address, ssh = address, port, jump, behind } = host;
    // Through different jump hosts, or behind different routers, one address can belong to two
    // machines.
    const first = firstAt(sshTargets, [canonical(ssh), port, jump], name);
    if (first !== undefined)
      return finding(
        `${ssh} port ${port} is already used by hosts.${first}${sshAdvice(host, first, hosts)}`,
      );
    const other = firstAt(meshEndpoints, [canonical(address), behind], name);
    if (other === undefined) return [];
    return finding(
      `${address} is also the address of hosts.${other}, so the mesh would reach only one of them; write this host's own ` +
        "local address, and a `jump` if SSH cannot reach that directly",
    );
  });
}

/** Behind two routers, both hosts may rightly have the address, and only SSH needs another way. */
function sshAdvice(
  { name, address = "", behind, ssh, jump }: DraftHost,
  first: string,
  all: readonly DraftHost[],
) {
  const isElsewhere =
    isPrivate(address) && behind !== all.find((other) => other.name === first)!.behind;
  if (!isElsewhere || (ssh ?? jump) !== undefined) return "; write this host's own address";
  const others = all.filter((other) => ![name, first].includes(other.name) && !other.jump);
  const neighbour = others.find((other) => other.behind === behind);
  const direct =
    "write a line like `ssh: cabin.example.org`, with an address that the workstation reaches";
  return neighbour
    ? `, so SSH would reach only one of them; write \`jump: ${neighbour.name}\` if SSH reaches that host, or ${direct}`
    : `, so SSH would reach only one of them, and no other host behind this router could be its \`jump\`; ${direct}`;
}

/** The first user of an address. If there is none yet, `name` becomes the first. */
function firstAt(places: Map<string, string>, place: unknown, name: string): string | undefined {
  const key = JSON.stringify(place);
  const first = places.get(key);
  if (first === undefined) places.set(key, name);
  return first;
}

/** Why other machines cannot reach a host at its address; undefined if they can. */
function unreachableReason(host: DraftHost, all: readonly DraftHost[]): string | undefined {
  const { address = "", behind } = host;
  if (isLoopback(address)) {
    // It may be a tunnel on the workstation, as long as no other host would connect to this one
    // there.
    const connectsDirectly = (other: DraftHost) => behind === undefined || other.behind === behind;
    return all.some((other) => other !== host && connectsDirectly(other))
      ? `${address} points every host to itself, so the others cannot reach this one; write its address on the local network`
      : undefined;
  }
  return nowhereReason(address, all);
}

function meshAddressFindings({ inventory }: Draft, isOverlaid: (path: Path) => boolean): Finding[] {
  const users = new Map<string, string>();
  const written = inventory.mesh?.network;
  const network = usableNetwork(written);
  const all = (["hosts", "peers"] as const).flatMap((section) =>
    Object.entries(inventory[section] ?? {}).flatMap(([name, entry]) => {
      const address = parseAddress(entry?.mesh ?? "");
      return entry?.mesh === undefined || address === undefined
        ? []
        : [{ path: [section, name, "mesh"] as const, text: entry.mesh, address }];
    }),
  );
  // Then the network is wrong, and a fault for each address would only repeat that.
  if (
    network !== undefined &&
    all.length > 1 &&
    !all.some(({ address }) => contains(network, address))
  ) {
    const reason = `none of the ${all.length} mesh addresses is in ${written}; write the network that contains them`;
    return [{ path: ["mesh", "network"], reason }];
  }
  const advice =
    network === undefined ? "write a free address" : `write a free address in ${written}`;
  return inWrittenOrder(all, ({ path }) => path, isOverlaid).flatMap(
    ({ path, text, address }): Finding[] => {
      const finding = (what: string) => [{ path, reason: `${text} ${what}; ${advice}` }];
      const other = firstAt(users, canonical(text), `${path[0]}.${path[1]}`);
      if (other !== undefined) return finding(`is already used by ${other}`);
      if (network === undefined) return [];
      if (!contains(network, address)) return finding("is not in the mesh network");
      // A network with only one or two addresses has neither of these (RFC 3021).
      if (bits(address) - network.prefix < 2) return [];
      if (canonical(text) === network.address.toString())
        return finding("is the mesh's network address");
      return address.kind() === "ipv4" && canonical(text) === lastAddress(network).toString()
        ? finding("is the mesh's broadcast address")
        : [];
    },
  );
}

/** Undefined if the network itself is at fault, which is reported elsewhere. */
function usableNetwork(written: string | undefined) {
  const network = written === undefined ? undefined : parseNetwork(written);
  return network !== undefined && isOwn(network) ? network : undefined;
}
