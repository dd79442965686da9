import type { HostAccess } from "../../access";
import { kindResource } from "../../resource";

export interface PackagesInputs {
  readonly access: HostAccess;
  /** Name of the set, unique on its host, e.g. "host". */
  readonly set: string;
  /** Debian package to version; "" accepts any version that is installed. */
  readonly packages: Readonly<Record<string, string>>;
  /** Packages on hold (`apt-mark hold`). Always declared empty: holds set by hand are released. */
  readonly hold: readonly string[];
}

/**
 * A named set of Debian packages, without recommended ones. Delete keeps them: other software may
 * need them by now.
 */
export class Packages extends kindResource<PackagesInputs, "hold">("croft:host:Packages", {
  hold: [],
}) {}
