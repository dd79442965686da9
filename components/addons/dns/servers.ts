import type { DraftHost } from "#inventory/draft";
import { isPrivate, isPublic, parseAddress } from "#inventory/network";
import type { Site } from "#inventory/site";
import type { Forwarding } from "./forwarding";

/** The port of the DNS server for peers, on the mesh address. */
export const peersPort = 5354;

/** A host of a site or of a draft. */
type Candidate = Pick<DraftHost, "name" | "roles" | "facing" | "address" | "ssh">;

/**
 * Its IP address in the home network. If `address` is that of a router that forwards to it, `ssh`
 * may have it.
 */
export function homeAddress({ facing, address = "", ssh = "" }: Candidate): string | undefined {
  if (facing !== "home") return undefined;
  if (parseAddress(address) !== undefined && !isPublic(address)) return address;
  return isPrivate(ssh) ? ssh : undefined;
}

/**
 * The hosts that run a DNS server. One that is switched off stays among them, since the router goes
 * on handing out its address.
 * @param hosts in name order @param named the inventory's choice
 */
export function serversAmong<Some extends Candidate>(
  hosts: readonly Some[],
  named: readonly (string | undefined)[] | undefined,
): Some[] {
  const able = hosts.filter((host) => homeAddress(host) !== undefined);
  if (named !== undefined) return able.filter(({ name }) => named.includes(name));
  const preferred = (["load-balancer", "control-plane"] as const).flatMap((role) =>
    able.filter(({ roles }) => roles.includes(role)),
  );
  return [...new Set([...preferred, ...able])].slice(0, 2);
}

/**
 * The domain of hosts, neighbours and releases. One is required: many systems send no DNS query for
 * a name without a dot.
 */
export function ownDomain(site: string, domain: string | undefined): string {
  return domain ?? `${site}.internal`;
}

/**
 * Uses mesh addresses, which nodes outside the home reach too.
 * @returns undefined for a site without a `dns` section
 */
export function planForwarding({ name, domain, hosts, dns, web }: Site): Forwarding | undefined {
  if (dns === undefined) return undefined;
  const own = ownDomain(name, domain);
  return {
    domains: [...new Set([own, web?.domain ?? own])],
    servers: serversAmong(hosts, dns.hosts).map(({ meshAddress }) => meshAddress),
  };
}
