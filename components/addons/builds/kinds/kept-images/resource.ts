import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface KeptImagesInputs {
  readonly access: HostAccess;
  /** The tag that its release runs, by repository. */
  readonly deployed: Readonly<Record<string, string>>;
}

/**
 * What a builder keeps. It records each deployed tag, and removes all images but the last few that
 * were deployed and the last few that were built. It also removes other repositories, and build
 * cache that is no longer used. Delete removes the registry's data and the cache.
 */
export class KeptImages extends kindResource<KeptImagesInputs>("croft:builds:KeptImages") {}
