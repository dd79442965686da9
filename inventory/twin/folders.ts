/** The folder that all hosts of a twin share. It stands in for the export of a NAS. */
export const twinNasFolder = "/croft-twin/nas";

/** The folder on one host of a twin that stands in for an external backup server. */
export const twinBackupFolder = "/croft-twin/backups";
