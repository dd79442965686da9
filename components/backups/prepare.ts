import type { PreparationOf } from "../layer";
import { planCopy } from "./plan-copy";

/** The backup server needs Borg as well, and backs itself up. */
export const prepareBackups: PreparationOf = (site, host) => {
  if (site.backups === undefined) return {};
  const copies = planCopy(site)?.host.name === host.name;
  return { packages: ["borgbackup", "borgmatic", ...(copies ? ["rclone"] : [])] };
};
