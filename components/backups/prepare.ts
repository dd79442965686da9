import type { PreparationOf } from "../layer";
import { planCopy } from "./plan-copy";

/** The backup server needs Borg as well, and backs itself up. */
export const prepareBackups: PreparationOf = (site, host) => {
  if (site.backups === undefined) return {};
  const copies = planCopy(site)?.host.name === host.name;
  const { to, releases = [] } = site.backups;
  // It unpacks the backups that a lost control plane has made, and sends them to the nodes.
  const restores = releases.length > 0 && "folder" in to && to.host === host.name;
  return {
    packages: [
      "borgbackup",
      "borgmatic",
      ...(copies ? ["rclone"] : []),
      ...(restores ? ["rsync"] : []),
    ],
  };
};
