import { type Listener, tcp } from "#inventory/validate/contract";
import { mountReason } from "#inventory/validate/mounts";
import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { didYouMean } from "#inventory/suggest";

export function nfsListeners({ inventory }: Draft, { name }: DraftHost): Listener[] {
  return inventory.nfs?.host === name ? tcp("NFS", 111, 2049) : [];
}

export function nfsFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const { host, directory, mountPoint } = inventory.nfs ?? {};
  const findings: Finding[] = [];
  const neighbours = Object.keys(inventory.neighbours ?? {});
  const names = [...hosts.map(({ name }) => name), ...neighbours];
  if (
    host !== undefined &&
    !names.includes(host) &&
    !["hosts", "neighbours"].some((section) => isRefused([section]) || isRefused([section, host]))
  ) {
    const what = neighbours.length > 0 ? "host or neighbour" : "host";
    const reason = `there is no ${what} ${shown(host)}; ${didYouMean(host, names)}`;
    findings.push({ path: ["nfs", "host"], reason });
  }
  // A NAS may have its exports anywhere, even below /var.
  const paths = neighbours.includes(host ?? "") ? { mountPoint } : { directory, mountPoint };
  for (const [field, path] of Object.entries(paths)) {
    const reason = path === undefined ? undefined : mountReason(path, hosts);
    if (reason !== undefined) findings.push({ path: ["nfs", field], reason });
  }
  if (mountPoint !== undefined && mountPoint === inventory.storage?.filesystem?.mountPoint) {
    const reason = `${mountPoint} is where the CephFS is mounted; write another path`;
    findings.push({ path: ["nfs", "mountPoint"], reason });
  }
  return findings;
}
