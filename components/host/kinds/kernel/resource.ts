import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface KernelInputs {
  readonly access: HostAccess;
  /**
   * Part of the name of both files, /etc/modules-load.d/<set>.conf and /etc/sysctl.d/zz-<set>.conf:
   * "90-croft".
   */
  readonly set: string;
  /** Kernel modules, sorted, with "_" for every "-". Built-in ones count as loaded. */
  readonly modules: readonly string[];
  /**
   * Kernel parameter to value: {"net.ipv4.ip_forward": "1"}. Both the live value and the file for
   * the next boot are managed. The file's name sorts last, so it overrides all other files.
   */
  readonly parameters: Readonly<Record<string, string>>;
  /**
   * Files of the set that are not 0644 root:root: path to "regular file, mode 0666, owner
   * root:root". Declared empty.
   */
  readonly rights: Readonly<Record<string, string>>;
  /** Masked systemd units without which a boot does not apply the files. Always declared empty. */
  readonly masked: readonly string[];
}

/**
 * Kernel modules and parameters, live and at boot. Modules come first, since many parameters exist
 * only while their module is loaded. Delete removes the files: modules and values stay until the
 * next boot.
 */
export class Kernel extends kindResource<KernelInputs, "rights" | "masked">("croft:host:Kernel", {
  rights: {},
  masked: [],
}) {}
