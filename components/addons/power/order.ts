import type { Host, Role, Site } from "#inventory/site";
import { sharedFilesOf } from "../../data/shared-files";
import { tiebreakerOf } from "../../storage/monitors";

/** In the order of switching off: each serves those before it. */
const order: readonly Role[] = [
  "monitoring",
  "worker",
  "storage",
  "control-plane",
  "load-balancer",
];

/** Hosts that go off together, the first ones first. */
export function stagesOf(site: Site, hosts: readonly Host[]): Host[][] {
  const stages = new Map<number, Host[]>();
  for (const host of hosts) {
    const rank = rankOf(site, host);
    stages.set(rank, [...(stages.get(rank) ?? []), host]);
  }
  return [...stages].sort(([left], [right]) => left - right).map(([, stage]) => stage);
}

/** Storage hosts, the host with the shared files, and Ceph's tiebreaker. */
export function servesData(site: Site, host: Host): boolean {
  const shares = sharedFilesOf(site).some(({ origin }) => origin?.host.name === host.name);
  const votes = tiebreakerOf(site.hosts, site.storage)?.name === host.name;
  return host.roles.includes("storage") || shares || votes;
}

/** A jump host stays until all behind it are off. */
function rankOf(site: Site, host: Host): number {
  const roles = servesData(site, host) ? [...host.roles, "storage" as const] : host.roles;
  const behind = site.hosts.filter(({ jump }) => jump?.name === host.name);
  return Math.max(
    0,
    ...roles.map((role) => order.indexOf(role)),
    ...behind.map((other) => rankOf(site, other) + 1),
  );
}
