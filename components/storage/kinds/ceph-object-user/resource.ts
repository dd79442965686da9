import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephObjectUserInputs {
  /** All storage hosts, some of which run gateways. */
  readonly members: readonly HostAccess[];
  readonly user: string;
  /** Both are secrets. */
  readonly accessKey: string;
  readonly secretKey: string;
  /**
   * Declared empty; a read lists what somebody has changed: "suspended 1", "max_buckets 5", "2
   * keys".
   */
  readonly settings: readonly string[];
}

/**
 * A user of the object storage with keys that the Pulumi program knows. Delete revokes the keys.
 * The user's buckets are kept, and belong to it again if it is recreated.
 */
export class CephObjectUser extends kindResource<CephObjectUserInputs, "settings">(
  "croft:storage:CephObjectUser",
  { settings: [] },
) {}
