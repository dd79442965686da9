import type { PreparationOf } from "../layer";

/** The host that keeps the backups needs Borg as well, and backs itself up. */
export const prepareBackups: PreparationOf = ({ backups }) =>
  backups === undefined ? {} : { packages: ["borgbackup", "borgmatic"] };
