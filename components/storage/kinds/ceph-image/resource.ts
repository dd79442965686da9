import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { settled } from "../../live/settled";

export interface CephImageInputs {
  readonly access: HostAccess;
  /** Ceph's name for it: "quay.io/ceph/ceph:v18.2.7". */
  readonly reference: string;
  /** Hex SHA-256 of its manifest, by which it is pulled. */
  readonly digest: string;
  /**
   * The user that its daemons run as. Declared "known to the host"; a read may return "no user
   * 167", or "no group 167".
   */
  readonly user: string;
}

/**
 * The container image of Ceph's daemons, pulled in advance on all hosts at once, so that no monitor
 * or manager waits for half a gigabyte. It gets its tag here, since a daemon that starts without
 * that pulls whatever the registry has. Delete keeps it while containers use it, and keeps the
 * user, who may still own files.
 */
export class CephImage extends kindResource<CephImageInputs, "user">(
  "croft:storage:CephImage",
  settled.image,
) {}
