import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface PackageSourceInputs {
  readonly access: HostAccess;
  /** Names its files, unique on its host: "grafana". */
  readonly name: string;
  /**
   * URL of the apt repository, without spaces: "https://apt.grafana.com". Its suite is "stable",
   * and its component "main".
   */
  readonly url: string;
  /** Where its keys are published, as ASCII armour. */
  readonly keys: string;
  /**
   * Fingerprint of the only key whose signatures apt accepts, 40 hex digits. Other published keys
   * are not trusted.
   */
  readonly fingerprint: string;
}

/**
 * A vendor's own apt repository. The host downloads the key by itself, since vendors republish it
 * whenever they extend its validity; apt compares the fingerprint. Delete removes source and key,
 * and keeps what was installed from there.
 * @see sources.list(5), Signed-By
 */
export class PackageSource extends kindResource<PackageSourceInputs>(
  "croft:monitoring:PackageSource",
) {}
