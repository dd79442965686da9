import type { HostParts } from "#provider/host-parts";
import { kindResource } from "#provider/resource";
import type { Build } from "#components/releases/schema/build";

/** The images that a host has. */
export interface Tagged {
  /** By container. */
  readonly tags: Readonly<Record<string, string>>;
}

export interface BuiltImagesInputs {
  readonly release: string;
  /** The hosts whose registries have the images, one for each architecture. */
  readonly builders: HostParts<Tagged>;
  /** The workers that may run them, each with the name of the builder that it pulls from. */
  readonly nodes: HostParts<Tagged & { readonly builder: string }>;
  /** By container. Their differences show in the tags. */
  readonly builds: Readonly<Record<string, Build>>;
  /** URL of the registry that base images are pulled from first; "" for none. */
  readonly mirror: string;
  /**
   * The builders that are declared offline or stopped. In a preview, `access` says so also of one
   * that the run switches on.
   */
  readonly away: readonly string[];
}

/**
 * The built images of one release. Each builder builds an image unless its registry has the tag.
 * Every worker that may run it then pulls and pins it, so that a pod can move while the builder is
 * down. Delete leaves the workers' copies to garbage collection; KeptImages removes the builders'.
 */
export class BuiltImages extends kindResource<BuiltImagesInputs>("croft:builds:BuiltImages") {}
