import type { Layer } from "../../layer";
import { backupsTopic } from "./health/backups";
import { passphraseFaults } from "./plan";
import { bucketKeyFaults } from "./plan-copy";
import { prepareBackups } from "./prepare";
import { backupsSection } from "./schema";
import { withAllReleases } from "./schema/all-releases";
import { backupsFindings } from "./validate";

export const backupsLayer: Layer = {
  section: backupsSection,
  complete: withAllReleases,
  findings: backupsFindings,
  preparation: prepareBackups,
  secrets: {
    backupPassphrase: "Encrypts the [backups](backups.md). Keep a copy outside the site.",
    bucketKeyId:
      "Key ID for the bucket with the [copy of the backups](backup-copy.md). Keep a copy outside the site.",
    bucketSecretKey: "The secret key that belongs to `bucketKeyId`. Keep a copy outside the site.",
    stateKey:
      "Authenticates the [backups of the state](operating.md#the-state) after a `pulumi up` at whose prompt the passphrase was typed.",
  },
  secretFaults: (site, secrets) => [
    ...passphraseFaults(site, secrets),
    ...bucketKeyFaults(site, secrets),
  ],
  status: { backups: backupsTopic },
};
