/**
 * A builder's data: `registry`, BuildKit's `cache`, `history`, and `work` for contexts and logs.
 */
export const buildsFolder = "/var/lib/croft/builds";

export const registryFolder = `${buildsFolder}/registry`;

/**
 * Where BuildKit's archive is unpacked. It is not on the PATH, where the owner may have another
 * version.
 */
export const buildkitFolder = "/usr/local/lib/croft/buildkit";

/** Not the usual 5000, which many applications have. */
export const registryPort = 5099;

/**
 * How many of a container's images stay, both of those that were built last and of those that were
 * deployed last.
 */
export const keptImages = 5;

export const buildConstants = {
  BUILDS: buildsFolder,
  BUILDKIT: buildkitFolder,
  REGISTRY: registryFolder,
  REGISTRY_PORT: registryPort,
  KEPT_IMAGES: keptImages,
  KEPT_CACHE_HOURS: 168,
  KEPT_CACHE_MB: 2000,
} as const;

/** "toy/app" for "builds.croft.internal/toy/app" */
export const nameInRegistry = (repository: string): string => repository.replace(/^[^/]+\//, "");
