import type { PreparationOf } from "../layer";
import { planNfs } from "./plan";
import { exportsFile, renderExports } from "./render";

export const prepareNfs: PreparationOf = (site, host) => {
  const plan = planNfs(site);
  if (plan?.server?.name === host.name)
    return { packages: ["nfs-kernel-server"], files: { [exportsFile]: renderExports(plan) } };
  const mounts = plan?.clients.some(({ name }) => name === host.name) ?? false;
  return mounts ? { packages: ["nfs-common"] } : {};
};
