import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { settled } from "../../live/settled";

export interface CephDirectoryInputs {
  /** Hosts that have the filesystem mounted. */
  readonly members: readonly HostAccess[];
  readonly mountPoint: string;
  /** Relative to the filesystem's root: "visits". */
  readonly path: string;
  /** Numeric user ID, the same on every host and in every pod; its group has the same number. */
  readonly owner: number;
  /**
   * Declared "as made", which is 0755; a read names another group, or a mode that locks the owner
   * out or lets others write.
   */
  readonly rights: string;
}

/**
 * One directory of the shared filesystem, for one application. Delete keeps the directory and its
 * data.
 */
export class CephDirectory extends kindResource<
  CephDirectoryInputs,
  keyof typeof settled.directory
>("croft:storage:CephDirectory", settled.directory) {}
