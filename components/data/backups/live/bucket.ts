import type { Answer } from "#provider/kind";
import { DAY_SECONDS, duration } from "#components/common/units";
import { renameWorkaround } from "./places";

/** A folder of an S3 bucket. */
export interface BucketFolder {
  /** "https://s3.eu-central-003.backblazeb2.com" */
  readonly endpoint: string;
  /** "" if the server needs none. */
  readonly region: string;
  /** "BUCKET/SITE" */
  readonly path: string;
}

export interface BucketKeys {
  readonly keyId: string;
  readonly secretKey: string;
}

/** The secrets of the stack that hold the keys. */
export const keySettings = { keyId: "bucketKeyId", secretKey: "bucketSecretKey" } as const;

export const copyUnit = "croft-backup-copy.service";
export const copyScriptPath = "/usr/local/lib/croft/backup-copy.sh";

/** The host that copies may have no backups of its own, and so no passphrase for them. */
export const copyPassphrase = "/etc/borgmatic/croft/copy-passphrase";

/** Where copies are downloaded to, beside the repositories. No host's name has an underscore. */
export const restoredFolder = (folder: string) => `${folder}/_restored`;

/** Constants of bucket.sh, for every script that includes it. */
export const bucketConstants = {
  BUCKET_CONFIG: "/etc/borgmatic/croft/rclone.conf",
  COPY_HOME: "/var/lib/croft/backups-copy",
  COPY_METRIC: "/var/lib/prometheus/node-exporter/croft-backup-copy.prom",
  COPY_PASSPHRASE: copyPassphrase,
  COPY_UNIT: copyUnit,
  KEYS_ADVICE: `set the right ones with \`npx croft secret set ${keySettings.keyId}\` and \`npx croft secret set ${keySettings.secretKey}\`, and run \`npx croft up\``,
  RENAME_WORKAROUND: renameWorkaround,
  STATES_FOLDER: "_state",
};

/**
 * Whether a key can be written into rclone's configuration. Without a key, rclone would try
 * anonymous access.
 */
export const isKey = (key: string) => /^[^\s"`]+$/.test(key);

/**
 * rclone's configuration, in which "copy:" is the site's folder. With `no_check_bucket`, a misspelt
 * bucket is not created, and keys that are limited to one bucket suffice.
 * @see rclone.org/s3, rclone.org/alias
 */
export function renderRclone(
  { endpoint, region, path }: BucketFolder,
  { keyId, secretKey }: BucketKeys,
): string {
  return `[s3]
type = s3
provider = Other
endpoint = ${endpoint}
region = ${region}
access_key_id = ${keyId}
secret_access_key = ${secretKey}
no_check_bucket = true

[copy]
type = alias
remote = s3:${path}
`;
}

/** Two nights, one of which may have been missed. */
export const COPY_OLD_SECONDS = 2 * DAY_SECONDS;

/**
 * @param facts those of `report_copy`
 * @param now in seconds since 1970
 * @returns undefined if the copy is recent, and the last attempt has succeeded
 */
export function copyProblem(facts: Answer["facts"], now: number): string | undefined {
  const { since, newest, failed } = facts;
  const age = now - Number(newest ?? since);
  const problems = [
    ...(age > COPY_OLD_SECONDS
      ? [`the backups have not been copied to the bucket for ${duration(age)}`]
      : []),
    ...(failed === undefined
      ? []
      : [`the last copy to the bucket has failed: ${failed.replace(/^error: /, "")}`]),
  ];
  return problems.length === 0 ? undefined : problems.join("; ");
}
