import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface LocalVolumesInputs {
  /** The location of each local volume, by "NAMESPACE/NAME". */
  readonly hosts: Readonly<Record<string, string>>;
  /** Volumes that no release declares, and of which no worker is to keep anything. */
  readonly erased: readonly string[];
  /** Volumes that may start empty. @default none */
  readonly abandoned?: readonly string[];
  readonly workers: readonly HostAccess[];
}

/**
 * The folders of the local volumes. It creates one only when the volume is new on its host. A pod
 * does not start without its folder, so one that has disappeared is reported, and is not replaced
 * by an empty one. Delete keeps the data.
 */
export class LocalVolumes extends kindResource<LocalVolumesInputs>("croft:volumes:LocalVolumes") {}
