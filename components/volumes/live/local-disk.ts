/**
 * The directory of a node's local volumes, each in NAMESPACE/NAME/data as on the shared filesystem. It is not below /srv/croft,
 * which may be the mount point of an NFS share.
 */
export const localDirectory = "/srv/croft-local";

/** @param claim "NAMESPACE/NAME" */
export const localFolder = (claim: string) => `${localDirectory}/${claim}/data`;

/** What previews and the status say about a local volume whose folder is gone, as after a reinstallation of its host. */
export function describeMissing(claim: string, host: string) {
  return {
    problem: `${host} has no folder ${localFolder(claim)}, so its pod waits`,
    advice:
      "If its disk is mounted, finish an interrupted `croft move`, or restore the release. `croft host replace` restores all that a host has lost. " +
      `To start empty, run \`mkdir -p -m 0777 ${localFolder(claim)}\` there.`,
  };
}
