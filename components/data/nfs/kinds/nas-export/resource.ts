import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface NasExportInputs {
  readonly access: HostAccess;
  /** The neighbour's name. */
  readonly nas: string;
  /** "ADDRESS:DIRECTORY" */
  readonly remote: string;
  /** Where the host mounts it, once it is accepted. */
  readonly mountPoint: string;
}

/**
 * Verifies that a NAS lets one host write to a directory as root; its rules may differ from host to
 * host. This needs a mount and a file, so only a run can refuse it. Later reads warn of problems
 * that can be detected without writing. Delete does nothing.
 */
export class NasExport extends kindResource<NasExportInputs>("croft:nfs:NasExport") {}
