import type { PreparationOf } from "../../layer";
import { planNfs } from "./plan";
import { exportsFile, renderExports } from "./render";

const ports = { rpcbind: 111, nfs: 2049 };

export const prepareNfs: PreparationOf = (site, host) => {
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
