import { type Host, isNode, type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { planStorage } from "../plan";
import type { FenceAccess } from "./change";

/** The hosts that can fence others: the control planes of a site with Ceph and several nodes. */
export function fencingHosts(site: Site): readonly Host[] {
  const isNeeded = site.storage !== undefined && site.hosts.filter(isNode).length > 1;
  return isNeeded ? withRole(site, "control-plane") : [];
}

/** @returns undefined for a host that nobody could fence */
export function fenceAccessOf(site: Site, host: Host): FenceAccess | undefined {
  const others = fencingHosts(site).filter(({ name }) => name !== host.name);
  if (!isNode(host) || others.length === 0) return undefined;
  return {
    address: host.meshAddress,
    controlPlanes: others.map(accessOf),
    members: planStorage(site)!.hosts.map(accessOf),
  };
}
