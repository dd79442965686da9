import { type Host, type Site, withRole } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { writablePaths } from "../data/host-folders";
import type { ImageNode, UpgradePlan, WebAppBackend } from "../live/upgrade/plan";
import type { Release } from "../schema";
import { allows } from "../schema/allowances";

/**
 * What surrounds a change of a release's versions.
 * @param name of a Helm release. The one with a chart's Secret gets nothing.
 * @param backupHost the host that backs up the site's releases
 */
export function planUpgrade(
  site: Site,
  name: string,
  stack: string,
  backupHost: Host | undefined,
): UpgradePlan {
  const release = site.releases.find((one) => one.name === name);
  const isListed = site.backups?.releases?.some((one) => one.name === name) ?? false;
  const isExempt = release === undefined || allows(release, "upgrade-without-backup");
  const backupAccess = isListed && !isExempt && backupHost !== undefined && accessOf(backupHost);
  const webApps = release === undefined ? [] : backendsOf(site, release);
  const isWatched = backupAccess !== false || webApps.length > 0;
  return {
    stack,
    backupHost: backupAccess,
    warns: !isListed && !isExempt && !allows(release, "no-backup"),
    paths: release === undefined ? [] : writablePaths(release),
    webApps,
    members: isWatched ? withRole(site, "control-plane").map(accessOf) : [],
    workers: webApps.length > 0 ? withRole(site, "worker").map(accessOf) : [],
    nodes: release?.programs === undefined ? [] : imageNodes(site),
  };
}

export const imageNodes = (site: Site): ImageNode[] =>
  withRole(site, "worker").map((host) => ({
    access: accessOf(host),
    architecture: host.architecture,
    isTainted: host.taints?.some((taint) => !taint.endsWith(":PreferNoSchedule")) ?? false,
  }));

/** The backends of a release's routes. */
export function backendsOf({ web }: Site, { pages }: Release): WebAppBackend[] {
  return pages.map(({ name, path = "/", service, port }) => ({
    hostname: `${name}.${web!.domain}`,
    path,
    service,
    port,
  }));
}
