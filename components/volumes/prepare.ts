import { isNode } from "../../inventory/site";
import type { PreparationOf } from "../layer";
import { sharedFilesOf } from "../shared-files";
import { hasVolumes } from "./plan";

/**
 * After a boot, pods may start before the shared filesystem is mounted. The kubelet would then create a volume's folder below
 * the mount point, on the host's own disk, and the pod would find its volume empty. While nothing can be created there, the
 * kubelet tries again until the mount is back.
 *
 * @see tmpfiles.d(5), type h; chattr(1), attribute i
 */
export const prepareVolumes: PreparationOf = (site, host) => {
  const [shared] = sharedFilesOf(site);
  if (!hasVolumes(site) || shared === undefined || shared.onDemand || !isNode(host)) return {};
  return { files: { "/etc/tmpfiles.d/croft-volumes.conf": `h ${shared.mountPoint} - - - - +i\n` } };
};
