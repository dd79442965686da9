/** A builder's data: `registry`, buildah's `cache`, `history`, and `work` for contexts and logs. */
export const buildsFolder = "/var/lib/croft/builds";

export const registryFolder = `${buildsFolder}/registry`;

/** Not the usual 5000, which many applications have. */
export const registryPort = 5099;

/** How many of a container's images stay, both of those that were built last and of those that were deployed last. */
export const keptImages = 5;

export const buildConstants = {
  BUILDS: buildsFolder,
  REGISTRY: registryFolder,
  REGISTRY_PORT: registryPort,
  KEPT_IMAGES: keptImages,
} as const;

/** "toy/app" for "builds.croft.internal/toy/app" */
export const nameInRegistry = (repository: string): string => repository.replace(/^[^/]+\//, "");
