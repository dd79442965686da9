import { serversAmong } from "../../components/dns/servers";
import { virtualIpHosts } from "../../components/loadbalancer/virtual-ip-hosts";
import { proxyHosts } from "../../components/loadbalancer/plan";
import { sharedFilesOf } from "../../components/shared-files";
import { planStorage } from "../../components/storage/plan";
import { type Host, isNode, type Site, withRole } from "../../inventory/site";
import type { Survey } from "./survey";

/** What happens to one host. */
export interface Turn extends Survey {
  /** Whether its pods have another node to go to. */
  readonly drains: boolean;
  /** What the site is without while it restarts, in sentences. */
  readonly pauses: readonly string[];
}

export interface PatchPlan {
  /** In order. */
  readonly turns: readonly Turn[];
  /** A sentence for each host that has something to do and must not be touched. */
  readonly refused: readonly string[];
}

export const isPresent = ({ state }: Host): boolean => state === "present";

export const isDue = ({ updates, restart }: Survey): boolean => updates.length + restart.length > 0;

const isAmong = (host: Host, hosts: readonly Host[]) =>
  hosts.some(({ name }) => name === host.name);

/** A bad update is to show on a host that the site can do without, so those come first. */
export function planPatch(site: Site, surveys: readonly Survey[]): PatchPlan {
  const due = surveys.filter(isDue);
  const rank = ({ host, pauses, unfinished }: Turn) =>
    unfinished ? -1 : (pauses.length > 0 ? 3 : 0) + quorumsOf(site, host).length;
  const turns = due
    .filter(({ host }) => refusalOf(site, host) === undefined)
    .map((one) => ({ ...one, drains: drains(site, one.host), pauses: pausesOf(site, one.host) }))
    .sort((one, other) => rank(one) - rank(other));
  return { turns, refused: due.flatMap(({ host }) => refusalOf(site, host) ?? []) };
}

function quorumsOf(site: Site, host: Host) {
  return [
    { of: "etcd", members: withRole(site, "control-plane") },
    { of: "Ceph", members: planStorage(site)?.hosts ?? [] },
  ].filter(({ members }) => isAmong(host, members));
}

function refusalOf(site: Site, host: Host): string | undefined {
  for (const { of, members } of quorumsOf(site, host)) {
    const away = members.find((member) => !isPresent(member));
    if (away !== undefined)
      return `${host.name}: left out, since ${of} is without ${away.name} already; bring that back, or remove it from the inventory`;
  }
  return undefined;
}

function drains(site: Site, host: Host): boolean {
  const others = withRole(site, "worker").filter(({ name }) => name !== host.name);
  return isNode(host) && others.some(isPresent);
}

/** Services without which a host does not carry its share. */
export function vitalUnitsOf(site: Site, host: Host): string[] {
  return Object.entries({
    "haproxy.service": proxyHosts(site),
    "croft-address.service": holdersOf(site),
    "croft-dns.service": nameServersOf(site),
    "kubelet.service": site.hosts.filter(isNode),
    "nfs-server.service": fileServersOf(site),
  }).flatMap(([unit, hosts]) => (isAmong(host, hosts) ? [unit] : []));
}

const holdersOf = ({ kubernetes, hosts }: Site) =>
  kubernetes?.address ? virtualIpHosts(hosts) : [];

const nameServersOf = ({ dns, hosts }: Site) => (dns ? serversAmong(hosts, dns.hosts) : []);

const fileServersOf = (site: Site) =>
  sharedFilesOf(site).flatMap(({ origin }) => origin?.host ?? []);

function pausesOf(site: Site, host: Host): string[] {
  const isOnly = (hosts: readonly Host[]) =>
    isAmong(host, hosts) && hosts.filter(isPresent).length === 1;
  const controlPlanes = withRole(site, "control-plane");
  const behind = site.hosts.filter(({ jump }) => jump?.name === host.name).map(({ name }) => name);
  const pages = () => {
    const [workers, balancers] = [withRole(site, "worker"), withRole(site, "load-balancer")];
    if (isOnly(workers)) return "all pages and applications pause: it is the only worker";
    if (isOnly(balancers)) return "all pages pause: it is the only load balancer";
    if (!isAmong(host, balancers.length > 0 ? balancers : workers)) return false;
    const moves = isAmong(host, holdersOf(site)) && !isOnly(holdersOf(site));
    return !moves && `pages pause for those who ask at ${host.address}`;
  };
  return [
    pages(),
    isAmong(host, controlPlanes) &&
      controlPlanes.length < 3 &&
      "the cluster's API pauses: there are fewer than three control planes",
    isAmong(host, fileServersOf(site)) &&
      "shared files pause, and pages that use them: it is the NFS server",
    stopsCeph(site, host) &&
      "Ceph pauses, and pages that use it: it has the only monitor, or the only copy of some data",
    isOnly(nameServersOf(site)) && "the home's DNS pauses: it is the only name server",
    isOnly(withRole(site, "monitoring")) && "monitoring and alerts pause",
    behind.length > 0 && `SSH to ${behind.join(", ")} pauses: it is the jump host`,
  ].filter((sentence) => sentence !== false);
}

function stopsCeph(site: Site, { name, disks }: Host): boolean {
  const plan = planStorage(site);
  if (plan === undefined) return false;
  const monitors = plan.services.find(({ service }) => service === "mon")!.hosts;
  return (monitors.length < 3 && monitors.includes(name)) || (plan.copies < 2 && disks.length > 0);
}
