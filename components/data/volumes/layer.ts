import { type Host, isNode, type Site } from "#inventory/site";
import type { Layer, Preparation, PreparationOf } from "../../layer";
import { sharedFilesOf } from "../shared-files";
import { chartClaims } from "./charts";
import { volumesDescribers } from "./describe";
import { volumesTopic } from "./health/volumes";
import { claimsVolumes, hasVolumes, volumesArtifactFaults } from "./plan";
import { volumesSection } from "./schema";
import { renderSizesFiles } from "./sizes/render";
import { volumesFindings } from "./validate";

const prepareVolumes: PreparationOf = (site, host) => ({
  ...copying(site, host),
  files: { ...mountPointGuard(site, host), ...renderSizesFiles(site, host) },
});

/**
 * Moves and the backups of local volumes need rsync. The first move comes before the `pulumi up`
 * that could install it.
 */
function copying(site: Site, host: Host): Preparation {
  const [shared] = sharedFilesOf(site);
  const hasFolders = isNode(host) || shared?.origin?.host === host || shared?.hosts.includes(host);
  const hasClaims = site.releases.some(claimsVolumes) || chartClaims(site).length > 0;
  return hasFolders && hasClaims ? { packages: ["python3", "rsync"] } : {};
}

/**
 * After a boot, pods may start before the shared filesystem is mounted. The kubelet would then
 * create a volume's folder below the mount point, on the host's own disk, and the pod would find
 * its volume empty. While nothing can be created there, the kubelet tries again until the mount is
 * back.
 *
 * @see tmpfiles.d(5), type h; chattr(1), attribute i
 */
function mountPointGuard(site: Site, host: Host): Record<string, string> {
  const [shared] = sharedFilesOf(site);
  if (!hasVolumes(site) || shared === undefined || shared.onDemand || !isNode(host)) return {};
  return { "/etc/tmpfiles.d/croft-volumes.conf": `h ${shared.mountPoint} - - - - +i\n` };
}

export const volumesLayer: Layer = {
  section: volumesSection,
  findings: volumesFindings,
  preparation: prepareVolumes,
  downloadFaults: volumesArtifactFaults,
  describers: { "croft:volumes:Volumes": volumesDescribers },
  status: { volumes: volumesTopic },
};
