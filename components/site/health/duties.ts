import { type Host, isNode, type Site, webEntryHosts, withRole } from "#inventory/site";
import { serversAmong } from "../../addons/dns/servers";
import { proxyHosts } from "../../loadbalancer/plan";
import { virtualIpHosts } from "../../loadbalancer/virtual-ip-hosts";
import { sharedFilesOf } from "../../data/shared-files";
import { planStorage } from "../../storage/plan";
import { listNames } from "../../common/units";
import { localVolumes } from "../../data/volumes/local";

export const isPresent = ({ state }: Host): boolean => state === "present";

export const isAmong = (host: Host, hosts: readonly Host[]): boolean =>
  hosts.some(({ name }) => name === host.name);

const virtualIpHostsOf = ({ kubernetes, hosts }: Site) =>
  kubernetes?.address ? virtualIpHosts(hosts) : [];

const dnsServersOf = ({ dns, hosts }: Site) => (dns ? serversAmong(hosts, dns.hosts) : []);

const nfsServersOf = (site: Site) =>
  sharedFilesOf(site).flatMap(({ origin }) => origin?.host ?? []);

/** The systemd units that a host needs for its roles. */
export function platformUnitsOf(site: Site, host: Host): string[] {
  return Object.entries({
    "haproxy.service": proxyHosts(site),
    "croft-address.service": virtualIpHostsOf(site),
    "croft-dns.service": dnsServersOf(site),
    "kubelet.service": site.hosts.filter(isNode),
    "nfs-server.service": nfsServersOf(site),
  }).flatMap(([unit, hosts]) => (isAmong(host, hosts) ? [unit] : []));
}

/** The quorums in which a host is a member. */
export function quorumsOf(site: Site, host: Host) {
  return [
    { of: "etcd", members: withRole(site, "control-plane") },
    { of: "Ceph", members: planStorage(site)?.hosts ?? [] },
  ].filter(({ members }) => isAmong(host, members));
}

/** The releases that cannot run without a host, because it has a local volume of theirs. */
export function releasesPausedBy(site: Site, { name }: Host): Site["releases"] {
  return [
    ...new Set(
      localVolumes(site).flatMap((volume) => (volume.host === name ? volume.release : [])),
    ),
  ];
}

export const describePause = (releases: Site["releases"]): string =>
  releases.length === 1
    ? `${listNames(releases)} pauses: its local volume is on this host`
    : `${listNames(releases)} pause: their local volumes are on this host`;

/**
 * What is unavailable while a host is down, even on a healthy site, because no other host does the
 * same job.
 */
export function interruptionsOf(site: Site, host: Host): string[] {
  const isOnly = (hosts: readonly Host[]) =>
    isAmong(host, hosts) && hosts.filter(isPresent).length === 1;
  const controlPlanes = withRole(site, "control-plane");
  const behind = site.hosts.filter(({ jump }) => jump?.name === host.name).map(({ name }) => name);
  const webApps = () => {
    const [workers, balancers] = [withRole(site, "worker"), withRole(site, "load-balancer")];
    if (isOnly(workers)) return "all applications are unavailable: it is the only worker";
    if (isOnly(balancers)) return "all web apps are unavailable: it is the only load balancer";
    if (!isAmong(host, webEntryHosts(site))) return false;
    const failsOver = isAmong(host, virtualIpHostsOf(site)) && !isOnly(virtualIpHostsOf(site));
    return !failsOver && `web apps are unavailable to clients that connect to ${host.address}`;
  };
  const paused = releasesPausedBy(site, host);
  return [
    webApps(),
    paused.length > 0 && describePause(paused),
    isAmong(host, controlPlanes) &&
      controlPlanes.length < 3 &&
      "the Kubernetes API is unavailable: there are fewer than three control planes",
    isAmong(host, nfsServersOf(site)) &&
      "the shared filesystem is unavailable: it is the NFS server",
    stopsCeph(site, host) &&
      "Ceph is unavailable: it has the only monitor, or the only copy of some data",
    isOnly(dnsServersOf(site)) && "DNS is unavailable: it is the only DNS server",
    isOnly(withRole(site, "monitoring")) && "monitoring and alerts are unavailable",
    behind.length > 0 && `SSH to ${behind.join(", ")} is unavailable: it is the jump host`,
  ].filter((sentence) => sentence !== false);
}

function stopsCeph(site: Site, { name, disks }: Host): boolean {
  const plan = planStorage(site);
  if (plan === undefined) return false;
  const monitors = plan.services.find(({ service }) => service === "mon")!.hosts;
  return (monitors.length < 3 && monitors.includes(name)) || (plan.copies < 2 && disks.length > 0);
}
