import { type Host, isTainted, type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { acceptedLosses } from "../../kubernetes/live/pods/unkept";
import { isSystemPath, isWithRelease } from "../../data/volumes/backup-modes";
import { isPath, isWritten, volumesOf } from "../../data/volumes/model";
import { chartRoutes } from "../charts/ingress";
import { planReadPaths, writablePaths } from "../data/host-folders";
import { mountsOfRelease } from "../data/mount-plan";
import { storedMounts } from "../data/mounts";
import type { ImageNode, UpgradePlan, WebAppBackend } from "./inputs";
import type { Release } from "../schema";
import { allows } from "../schema/allowances";
import { isDeclaredStopped, isWithin } from "../containers/containers";
import { majorOf } from "./postgres/layout";
import { planDatabases } from "./postgres/pgdata";
import { hostOfPage } from "../schema/page";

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
  const release = site.releases.find((release) => release.name === name);
  const isListed = site.backups?.releases?.some((backup) => backup.name === name) ?? false;
  const savedPaths = volumesOf(site, { name })
    .filter((volume) => isPath(volume) && isWithRelease(volume.coverage))
    .map((volume) => volume.name);
  const unsaved = release && isListed ? unsavedData(site, release, savedPaths) : [];
  const isExempt = release === undefined || allows(release, "upgrade-without-backup");
  const backupAccess = isListed && !isExempt && backupHost !== undefined && accessOf(backupHost);
  const webApps = release === undefined ? [] : backendsOf(site, release);
  // Helm does not start what a backup has stopped, unless the chart declares `replicas` or
  // `suspend`.
  const isStoppedChart = isListed && release?.chart !== undefined;
  const hasPostgres = release?.programs?.some(
    ({ image, volumes }) => majorOf(image) && volumes.length > 0,
  );
  const isWatched =
    backupAccess !== false ||
    hasPostgres ||
    isStoppedChart ||
    webApps.length > 0 ||
    Boolean(release?.pages.length);
  const databases = release === undefined ? [] : planDatabases(site, release);
  const readPaths = release === undefined ? [] : planReadPaths(site, release);
  const to = site.backups?.to;
  const away = site.hosts.find(
    (host) => to && "folder" in to && to.host === host.name && host.state !== "present",
  );
  return {
    stack,
    backupHost: backupAccess,
    ...(backupAccess &&
      away && { backupObstacle: `${away.name}, which has the backups, is declared ${away.state}` }),
    ...(release?.hasImpliedNamespace && { hasImpliedNamespace: true }),
    warns: !isExempt && !allows(release, "no-backup"),
    paths: release === undefined ? [] : writablePaths(site, release),
    ...(savedPaths.length > 0 && { savedPaths }),
    ...(unsaved.length > 0 && { unsaved }),
    ...(release &&
      !allows(release, "writes-outside-volumes") && { unkept: planUnkept(site, release) }),
    ...(readPaths.length > 0 && { readPaths }),
    ...(databases.length > 0 && { databases }),
    webApps,
    members: isWatched ? withRole(site, "control-plane").map(accessOf) : [],
    workers: webApps.length > 0 ? withRole(site, "worker").map(accessOf) : [],
    nodes: release ? imageNodes(site) : [],
  };
}

/** The names of what a release can write to, and its backup lacks. */
function unsavedData(site: Site, release: Release, savedPaths: readonly string[]): string[] {
  const own = volumesOf(site, release)
    .filter((volume) => isWritten(volume) && !isWithRelease(volume.coverage))
    .map((volume) => volume.name);
  const ofChart = release.rendering?.facts?.writableHostPaths ?? [];
  return [...new Set([...own, ...ofChart])].filter(
    (name) => !isSystemPath(name) && !savedPaths.some((saved) => isWithin(name, saved)),
  );
}

function planUnkept(site: Site, release: Release): NonNullable<UpgradePlan["unkept"]> {
  const covered: Record<string, string[]> = {};
  const mounts = storedMounts(Object.fromEntries(mountsOfRelease(site, release)));
  for (const { container, mountPath, source } of mounts)
    if (!("readOnly" in source)) (covered[container!] ??= []).push(mountPath);
  for (const { name, tmpfs } of release.programs ?? [])
    for (const mountPath of Object.keys(tmpfs)) (covered[name] ??= []).push(mountPath);
  return { abandoned: acceptedLosses(site).flatMap(({ pod }) => pod ?? []), covered };
}

export const imageNodes = (site: Site): ImageNode[] =>
  withRole(site, "worker").map((host) => ({
    access: accessOf(host),
    architecture: host.architecture,
    isTainted: isTainted(host),
  }));

/** The backends of a release's routes that serve plain HTTP, and are meant to run. */
export function backendsOf(site: Site, release: Release): WebAppBackend[] {
  const ofChart = chartRoutes(site, release).flatMap(
    ({ host, path = "/", service, port, isNamed }) =>
      isNamed && port !== undefined && port !== 443
        ? { hostname: host, path, service, port, isOfIngress: true as const }
        : [],
  );
  const ofPages = release.pages
    .filter(({ service }) => !isDeclaredStopped(release, service))
    .map(({ name, path = "/", service, port }) => ({
      hostname: hostOfPage({ name }, site.web!.domain),
      path,
      service,
      port,
    }));
  const isUnchecked = (service: string) =>
    (release.programs?.find(({ name }) => name === service) ?? release).healthcheck === "none";
  const isIdle = (service: string) =>
    release.rendering?.facts?.services.find(({ name }) => name === service)?.isIdle;
  return [...ofPages, ...ofChart]
    .filter(({ service }) => !isIdle(service))
    .map((backend) => ({ ...backend, ...(isUnchecked(backend.service) && { isUnchecked: true }) }));
}
