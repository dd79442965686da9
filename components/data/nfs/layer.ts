import type { Draft, DraftHost } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { didYouMean } from "#inventory/suggest";
import { type Listener, tcp } from "#inventory/validate/contract";
import { mountReason } from "#inventory/validate/mounts";
import type { Layer, PreparationOf } from "../../layer";
import { planNfs } from "./plan";
import { exportsFile, renderExports } from "./render";
import { nfsSection } from "./schema";

function nfsListeners({ inventory }: Draft, { name }: DraftHost): Listener[] {
  return inventory.nfs?.host === name ? tcp("NFS", 111, 2049) : [];
}

function nfsFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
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

const ports = { rpcbind: 111, nfs: 2049 };

const prepareNfs: PreparationOf = (site, host) => {
  const plan = planNfs(site);
  if (plan === undefined) return {};
  // A pod's connection leaves with its node's address, to which the server exports all volumes.
  const closedToPods = [ports.nfs];
  if (plan.server?.name === host.name)
    return {
      packages: ["nfs-kernel-server"],
      files: { [exportsFile]: renderExports(plan) },
      privatePorts: [ports.rpcbind, ports.nfs],
      closedToPods,
    };
  return plan.clients.some(({ name }) => name === host.name)
    ? { packages: ["nfs-common"], privatePorts: [ports.rpcbind], closedToPods }
    : { closedToPods };
};

export const nfsLayer: Layer = {
  section: nfsSection,
  findings: nfsFindings,
  listeners: nfsListeners,
  preparation: prepareNfs,
};
