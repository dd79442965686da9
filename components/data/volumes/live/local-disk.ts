/**
 * The directory of a node's local volumes, each in NAMESPACE/NAME/data as on the shared filesystem.
 * It is not below /srv/croft, which may be the mount point of an NFS share.
 */
export const localDirectory = "/srv/croft-local";

/**
 * The name of its counterpart on a volume's `disk`. In the directory above, the `data` of such a
 * volume is a symbolic link.
 */
export const diskDirectoryName = "croft-volumes";

/**
 * Lists the disks on which a node has ever had a volume, so that data are found which the inventory
 * no longer declares.
 */
export const disksFile = `${localDirectory}/.disks`;

export const directoryOn = (disk?: string) =>
  disk === undefined ? localDirectory : `${disk}/${diskDirectoryName}`;

/**
 * @param claim "NAMESPACE/NAME"
 * @param disk without it, this is the path that pods mount, wherever the data are
 */
export const localFolder = (claim: string, disk?: string) => `${directoryOn(disk)}/${claim}/data`;

/** Where a local volume is. */
export interface LocalPlace {
  readonly host: string;
  /** @default absent: it is in `localDirectory` */
  readonly disk?: string | undefined;
}

/** "nuc", or "nuc:/mnt/big" */
export const locationOf = ({ host, disk }: LocalPlace) =>
  disk === undefined ? host : `${host}:${disk}`;

export function parseLocation(location: string): LocalPlace {
  const [host = "", disk] = location.split(":");
  return { host, ...(disk && { disk }) };
}

/**
 * What previews and the status say about a local volume whose folder is gone, as after a
 * reinstallation of its host.
 */
export function describeMissing(claim: string, location: string) {
  const { host, disk } = parseLocation(location);
  return {
    problem: `${host} has no folder ${localFolder(claim, disk)}, so its pod waits`,
    advice:
      "If its disk is mounted, finish an interrupted `croft move`, or restore the release. `croft host replace` restores all that a host has lost. " +
      `To start empty, run \`mkdir -p -m 0777 ${localFolder(claim, disk)}\` there.`,
  };
}
