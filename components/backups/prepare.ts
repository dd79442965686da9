import type { PreparationOf } from "../layer";

/** The backup server needs Borg as well, and backs itself up. */
export const prepareBackups: PreparationOf = ({ backups }) =>
  backups === undefined ? {} : { packages: ["borgbackup", "borgmatic"] };
