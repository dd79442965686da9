/**
 * The directory that is used instead of a shared filesystem on a single-node site. It is not a
 * system directory, so that `nfs` can share it later.
 */
export const ownFolder = "/srv/croft";

/** That directory, in the format of a shared filesystem's `source`. */
export const ownSource = (node: string) => `${node}:${ownFolder}`;

/**
 * The `source` of a site with several nodes and no shared filesystem, whose volumes are all local.
 */
export const localSource = "the nodes' own disks";

/**
 * The inventory line that shares a node's volumes with other nodes at their current paths: nothing
 * moves, and no pod stops.
 */
export const sharingLine = (node: string) =>
  `nfs: { host: ${node}, directory: ${ownFolder}, mountPoint: ${ownFolder} }`;
