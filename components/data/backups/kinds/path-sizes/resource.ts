import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

/** A `path` that is backed up although the inventory names no mode for it. */
export interface DefaultPath {
  readonly release: string;
  /** A host that has it, and its folder there. */
  readonly access: HostAccess;
  readonly folder: string;
  /** The folders in it that its backup leaves out. */
  readonly excluded: readonly string[];
}

export interface PathSizesInputs {
  /** Those that were measured. */
  readonly paths: readonly string[];
  readonly places: Readonly<Record<string, DefaultPath>>;
}

/**
 * Measures each `path` once, before the backups first cover it by default, and refuses a large one.
 * One that grows afterwards blocks no run. It changes nothing on any host.
 */
export class PathSizes extends kindResource<PathSizesInputs>("croft:backups:PathSizes") {}
