import type { HostAccess } from "../../access";
import { kindResource } from "../../resource";

export interface AuthorizedKeyInputs {
  readonly access: HostAccess;
  /** What the key is for, unique on its host; the comment at the end of the line: "croft-ceph". */
  readonly purpose: string;
  /** Type and blob, without a comment: "ssh-ed25519 AAAA...". */
  readonly key: string;
  /** Options before the key, as in sshd(8): `from="10.66.0.0/24"`; "" for none. */
  readonly options: string;
}

/**
 * One public key that may log in as root: a line in /root/.ssh/authorized_keys. Other lines are not
 * touched. Delete removes the line.
 */
export class AuthorizedKey extends kindResource<AuthorizedKeyInputs>("croft:host:AuthorizedKey") {}
