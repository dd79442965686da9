import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { BucketFolder, BucketKeys } from "../../live/bucket";

/** Wrap the keys in `pulumi.secret`. */
export interface BackupBucketInputs extends BucketKeys {
  readonly access: HostAccess;
  readonly bucket: BucketFolder;
}

/**
 * A host's access to the bucket with the copy of the backups. Keys are installed only after they
 * have worked. A read does not contact the bucket, and warns if the last copy has failed or is too
 * old. Delete keeps what is in the bucket.
 */
export class BackupBucket extends kindResource<BackupBucketInputs>("croft:backups:BackupBucket") {}
