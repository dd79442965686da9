import { type Host, isNode, type Site, withRole } from "#inventory/site";
import { accessOf, type HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { pauseFault } from "../../kubernetes/live/etcd/etcd";
import { etcdMembers } from "../../kubernetes/live/membership/leaving";
import { controlPlaneStatuses } from "../../kubernetes/live/membership/members";
import { lostRedundancyOf } from "../../storage/live/health";
import { readClusterOrSilence } from "../../storage/live/read-cluster";
import { isAmong, quorumsOf } from "./duties";
import type { Switching } from "../../host/kinds/machine/resource";

/**
 * The hosts that know whether etcd and Ceph can spare others. A list is absent if its cluster is
 * not affected.
 */
export type Peers = Pick<Switching, "controlPlanes" | "storage">;

export function peersOf(site: Site, leaving: readonly Host[]): Peers {
  const inCeph = leaving.some((host) => quorumsOf(site, host).some(({ of }) => of === "Ceph"));
  const staying = withRole(site, "storage").filter((host) => !isAmong(host, leaving));
  return {
    ...(leaving.some(isNode) && { controlPlanes: withRole(site, "control-plane").map(accessOf) }),
    ...(inCeph && { storage: staying.map(accessOf) }),
  };
}

/**
 * May these hosts go down now? This is the question of `state: stopped`, `croft power off` and
 * `croft patch`. It is about redundancy that the site should have; what it never had is in
 * `interruptionsOf`.
 *
 * @param leaving names of hosts that would be down at the same time
 * @returns the reasons against it; empty if they may
 */
export async function downtimeRisks(
  reader: Reader,
  leaving: readonly string[],
  { controlPlanes = [], storage = [] }: Peers,
): Promise<string[]> {
  const staying = controlPlanes.filter(({ host }) => !leaving.includes(host));
  const risks = await Promise.all([
    staying.length === 0 ? [] : etcdRisks(reader, leaving, staying),
    storage.length === 0 ? [] : cephRisks(reader, leaving, storage),
  ]);
  return risks.flat();
}

/** Also the reason why the only control plane cannot be declared `stopped`. */
export const noOtherControlPlane = "no other control plane is ready to move its pods";

async function etcdRisks(
  reader: Reader,
  leaving: readonly string[],
  staying: readonly HostAccess[],
): Promise<string[]> {
  const { found } = await controlPlaneStatuses(reader, staying);
  const through = found.find(({ member, ready }) => member && ready);
  if (through === undefined) return [noOtherControlPlane];
  const fault = pauseFault(await etcdMembers(reader, through.access), ...leaving);
  return fault === undefined ? [] : [fault];
}

async function cephRisks(
  reader: Reader,
  leaving: readonly string[],
  staying: readonly HostAccess[],
): Promise<string[]> {
  const seen = await readClusterOrSilence(reader, staying, 0);
  if (seen === undefined) return [];
  if (!("facts" in seen)) return [seen.message];
  const lost = lostRedundancyOf(seen.facts);
  const together = seen.facts.hosts
    .map(({ name }) => name)
    .filter((name) => leaving.includes(name));
  return [
    ...(lost.length > 0 ? [`Ceph cannot spare a host now: ${lost.join("; ")}`] : []),
    ...(together.length > 1
      ? [
          `Ceph can spare one host at a time, and may block all I/O without ${together.join(" and ")}`,
        ]
      : []),
  ];
}
