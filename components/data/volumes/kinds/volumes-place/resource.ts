import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface VolumesPlaceInputs {
  readonly nodes: readonly HostAccess[];
  /** The control planes. */
  readonly members: readonly HostAccess[];
  /** The host and directory that hold the files: "pi:/srv/croft". */
  readonly source: string;
  /** Directory of the volumes on the nodes. */
  readonly directory: string;
}

/**
 * Where the volumes are. Croft moves no data, so it refuses a new location while claims use another
 * one, or a node has volumes on its own disk: their containers would find empty folders. It changes
 * nothing on any host.
 */
export class VolumesPlace extends kindResource<VolumesPlaceInputs>("croft:volumes:VolumesPlace") {}
