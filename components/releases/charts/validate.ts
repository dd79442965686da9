/** Faults and warnings that show once a site's charts are rendered. */
import type { ArtifactSources } from "#artifacts/resolve";
import { defaults } from "#inventory/defaults";
import { pathText } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import type { Site } from "#inventory/site";
import { command, didYouMean } from "#inventory/suggest";
import type { ComponentFault } from "../../common/refuse";
import { backupOf } from "../../data/volumes/backup-modes";
import { volumesOf } from "../../data/volumes/model";
import { eraseFaults } from "../../data/volumes/plan";
import type { Release } from "../schema";
import { allowAdvice, allows } from "../schema/allowances";
import { missingHelm } from "./helm";
import { architectureProblems, unlockedImages } from "./images";
import { ingressWarnings } from "./ingress";
import { unservedWarnings } from "./unserved";
import { ingressFaults } from "./validate-ingress";

export const describeFailure = (failure: string): string =>
  `its chart cannot be rendered: ${failure}` +
  (failure === missingHelm || failure.includes("helm dependency build")
    ? ""
    : "\nCorrect its values. If the chart renders only while it is being installed, add `prerender: false`.");

/** Whether a run would remove DNS records, scrapes, pins or volumes if it went on without the rendering. */
const needsRendering = (
  { web, volumes }: Site,
  { lock }: ArtifactSources,
  { metrics, manifests, host, disk }: Release,
) =>
  [web, volumes?.localCharts ?? volumes?.defaultHost, metrics, manifests, host, disk].some(
    Boolean,
  ) || lock.some(({ ofChart }) => ofChart);

const problemsOf = (site: Site, sources: ArtifactSources, release: Release) => [
  ...architectureProblems(site, sources, release),
  ...ingressFaults(site, release).map((text) => ({ isFault: true, text })),
];

export function renderingFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  const ofReleases = site.releases.flatMap((release) => {
    const { failure } = release.rendering ?? {};
    const path = `releases.${release.name}`;
    if (failure !== undefined && needsRendering(site, sources, release))
      return { path, reason: release.manifests ? failure : describeFailure(failure) };
    const reasons = problemsOf(site, sources, release).flatMap(({ isFault, text }) =>
      isFault ? text : [],
    );
    return [
      ...[...new Set(reasons)].map((reason) => ({ path, reason })),
      ...misspellingFaults(release),
      ...metricsFaults(release),
      ...backupPathFaults(site, release),
    ];
  });
  return [...ofReleases, ...eraseFaults(site)];
}

const misspellingFaults = ({ name, rendering }: Release): ComponentFault[] =>
  (rendering?.facts?.misspellings ?? []).map(({ path, meant }) => ({
    path: pathText(["releases", name, "values", ...path]),
    reason: `the chart ignores this key; rename it to ${shown(meant)}, or remove it`,
  }));

function backupPathFaults(site: Site, { name, rendering }: Release): ComponentFault[] {
  if (rendering?.facts === undefined) return [];
  const known = volumesOf(site, { name }).map((volume) => volume.name);
  const advice = known.length === 0 ? "remove this" : `write one of ${known.join(", ")}`;
  return Object.keys(backupOf(site, name)?.volumes ?? {})
    .filter((key) => key.startsWith("/") && !known.includes(key))
    .map((key) => ({
      path: `backups.releases.${name}.volumes`,
      reason: `${key} is no host path that the chart writes to on a known node; ${advice}`,
    }));
}

function metricsFaults({ name, metrics, rendering }: Release): ComponentFault[] {
  if (metrics === undefined || rendering?.facts === undefined) return [];
  const services = rendering.facts.services.filter(
    ({ selector }) => Object.keys(selector).length > 0,
  );
  const ports = services
    .find((service) => service.name === metrics.service)
    ?.ports.map(({ port }) => port);
  if (ports?.includes(metrics.port)) return [];
  const path = `releases.${name}.metrics`;
  if (ports !== undefined)
    return [
      {
        path: `${path}.port`,
        reason: `${metrics.service} has no port ${metrics.port}; write ${ports.join(" or ")}`,
      },
    ];
  const advice =
    services.length === 0
      ? "enable one in `values`"
      : didYouMean(
          metrics.service,
          services.map((service) => service.name),
        );
  return [
    {
      path: `${path}.service`,
      reason: `the chart has no Service ${metrics.service} that selects pods; ${advice}`,
    },
  ];
}

export function renderingWarnings(site: Site, sources: ArtifactSources): string[] {
  return site.releases.flatMap((release) => {
    const { failure } = release.rendering ?? {};
    const texts = [
      ...(failure === undefined || needsRendering(site, sources, release)
        ? []
        : [describeFailure(failure)]),
      ...ingressWarnings(site, release),
      ...problemsOf(site, sources, release).flatMap(({ isFault, text }) => (isFault ? [] : text)),
      ...unpinnedWarnings(site, sources, release),
      ...operatorWarnings(release),
      ...unservedWarnings(site, release),
    ];
    return [...new Set(texts)].map((text) => `releases.${release.name}: ${text}`);
  });
}

function unpinnedWarnings(
  { artifacts }: Site,
  sources: ArtifactSources,
  release: Release,
): string[] {
  const images = unlockedImages(sources, release);
  // `lock` does not write a mirror's own lock file.
  if (
    images.length === 0 ||
    sources.lock.length === 0 ||
    (artifacts.mirror && artifacts.lock !== defaults.lock)
  )
    return [];
  return [`the lock file does not pin ${images.join(", ")}; run \`${command("lock")}\``];
}

function operatorWarnings(release: Release): string[] {
  const { operated = [] } = release.rendering?.facts ?? {};
  if (operated.length === 0 || allows(release, "no-backup")) return [];
  return [
    `no backup covers ${operated.join(", ")}, since an operator owns the pods and volumes, and none is made before an upgrade. ` +
      `Use the operator's own backups. ${allowAdvice(release.name, "no-backup")}.`,
  ];
}
