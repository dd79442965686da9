import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { allEncrypted } from "../../live/inputs";

export interface EncryptedSecretsInputs {
  readonly cluster: string;
  /** The control planes, all of which encrypt what they write. */
  readonly members: readonly HostAccess[];
  /**
   * Declared "encrypted"; a read reports Secrets that etcd has in plain text, as after the restore
   * of an older snapshot.
   */
  readonly secrets: string;
}

/**
 * An API server encrypts a Secret only when it writes it, so this rewrites those that are older
 * than the setting. Delete leaves them encrypted, since every API server keeps the key.
 */
export class EncryptedSecrets extends kindResource<
  EncryptedSecretsInputs,
  keyof typeof allEncrypted
>("croft:kubernetes:EncryptedSecrets", allEncrypted) {}
