import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface HostBackupInputs {
  readonly access: HostAccess;
  /** Borg's name of the repository. */
  readonly repository: string;
  /** The backup server, if it is a managed host; false for an external server. */
  readonly keeper: HostAccess | false;
  /**
   * The host in `backups.to`. The repository's name does not change with it.
   * @default absent: `to` names none
   */
  readonly server?: string;
  /**
   * Whether Borg leaves some of the disk free, which it needs to delete backups.
   * @default absent: the server is external
   */
  readonly reserve?: boolean;
  /**
   * What precedes the host's key in the authorized_keys of an external server.
   * @default absent: the owner writes no such line
   */
  readonly keyOptions?: string;
  /** Encrypts the backups. Wrap it in `pulumi.secret`. */
  readonly passphrase: string;
  /**
   * Borg's files cache is discarded when this changes, so that the next backup reads every file
   * again. 0 without the CephFS.
   */
  readonly cacheVersion: number;
}

/**
 * A host's repository, and the passphrase on the host. A read warns if the last backup has failed
 * or is too old. Delete keeps the repository.
 */
export class HostBackup extends kindResource<HostBackupInputs>("croft:backups:HostBackup") {}
