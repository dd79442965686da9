import { type Host, type Site, withRole } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { nearest } from "../common/api-endpoint";
import { virtualIpHosts } from "../loadbalancer/virtual-ip-hosts";

/** Port of the gateways and of the load balancers in front of them. It is Ceph's own default. */
export const objectsPort = 7480;

/** Name of the gateways' service, and of what they keep in Ceph. */
export const store = "objects";

/**
 * Pools that a gateway uses as long as nobody sets up zones. It would create them itself, but with
 * Ceph's defaults.
 * @see docs.ceph.com, "Pools" of the object gateway
 */
export const objectPools = [
  ".rgw.root",
  "default.rgw.buckets.data",
  "default.rgw.buckets.index",
  "default.rgw.buckets.non-ec",
  "default.rgw.control",
  "default.rgw.log",
  "default.rgw.meta",
];

/**
 * Hosts with a gateway, in name order. Each serves all buckets, so two are enough for one to fail.
 * @returns none for a site without object storage
 */
export function gatewayHosts(site: Site): readonly Host[] {
  return site.storage?.objects === undefined ? [] : withRole(site, "storage").slice(0, 2);
}

/**
 * The S3 endpoint for hosts, pods and the home network: the virtual IP or a load balancer at home,
 * or else a gateway there. A host that faces the internet serves it to the mesh only.
 * @returns undefined for a site without object storage
 */
export function objectsUrl(site: Site): string | undefined {
  const gateways = gatewayHosts(site);
  if (gateways.length === 0) return undefined;
  const atHome = (hosts: readonly Host[]) =>
    nearest(hosts.filter(({ facing }) => facing === "home"));
  const balancers = withRole(site, "load-balancer");
  const virtualIp = site.kubernetes?.address;
  const candidates = virtualIpHosts(site.hosts);
  const useVirtualIp =
    virtualIp !== undefined && candidates.every((host) => balancers.includes(host));
  const address =
    (useVirtualIp ? virtualIp : undefined) ??
    atHome(balancers)?.address ??
    atHome(gateways)?.address ??
    nearest(gateways)!.meshAddress;
  return `http://${bracketed(address)}:${objectsPort}`;
}
