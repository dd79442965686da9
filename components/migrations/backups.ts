/** What a restore says about a backup that was read through ceph-fuse's former mount options. */

export const staleWarning =
  "It is older than this site's present CephFS mount options, so it may have stale data in files that were changed in place on " +
  'the CephFS, such as databases. See "From 0.2.0 or older" in CHANGELOG.md.';

/**
 * One without versions was read through the object cache, which misses what was written with
 * O_DIRECT. @param host has made it
 */
export const staleReleaseWarning = (versions: object, host: string): string =>
  Object.keys(versions).length === 0
    ? `Croft 0.1.0 has made it, so it may be corrupt if it has a database that ran on ${host}.`
    : staleWarning;
