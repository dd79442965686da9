/** Faults and warnings that show once a site's charts are rendered. */
import type { ArtifactSources } from "#artifacts/resolve";
import { defaults } from "#inventory/defaults";
import { pathText } from "#inventory/fault";
import { quoted, shown } from "#inventory/one-line";
import { type Site, withRole } from "#inventory/site";
import { command, didYouMean } from "#inventory/suggest";
import type { ComponentFault } from "../../common/refuse";
import { backupOf } from "../../data/volumes/backup-modes";
import { type ChartClaim, chartClaims, isServedByRelease } from "../../data/volumes/charts";
import { volumesOf } from "../../data/volumes/model";
import { eraseFaults, hasVolumes, planVolumes } from "../../data/volumes/plan";
import { volumesDefaults } from "../../data/volumes/schema";
import type { Release } from "../schema";
import { allowAdvice, allows } from "../schema/allowances";
import { missingHelm } from "./helm";
import { architectureProblems, unlockedImages } from "./images";
import {
  bypassingRules,
  getsLogin,
  ingressWarnings,
  isServed,
  otherClassesOf,
  pageOver,
} from "./ingress";
import type { IngressRule } from "./rendering";

export const describeFailure = (failure: string): string =>
  `its chart cannot be rendered: ${failure}` +
  (failure === missingHelm || failure.includes("helm dependency build")
    ? ""
    : "\nCorrect its values. If the chart renders only while it is being installed, add `prerender: false`.");

/**
 * Whether a run would remove DNS records, scrapes, pins or volumes if it went on without the
 * rendering.
 */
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

export function unservedWarnings(site: Site, release: Release): string[] {
  const { loadBalancers = [], operated = [] } = release.rendering?.facts ?? {};
  const claims = chartClaims(site).filter(
    (claim) =>
      claim.release.name === release.name &&
      !(claim.location && hasVolumes(site)) &&
      !isServedByRelease(site, claim.className),
  );
  const isProvisioned = planVolumes(site) !== undefined || isServedByRelease(site, undefined);
  return [
    ...claims.map(
      (claim) =>
        `nothing will serve its PersistentVolumeClaim ${claim.name}, ${causeAndCure(site, claim)}`,
    ),
    ...(isProvisioned ? [] : operated).map(
      (name) =>
        `nothing will serve the claims of ${name}, since an operator creates them and the site has no StorageClass; add a \`volumes\` section, and with several nodes \`nfs\` or \`storage\``,
    ),
    ...(site.kubernetes?.serviceAddresses ? [] : loadBalancers).map(
      (name) =>
        `nothing will give its LoadBalancer Service ${name} an address; set its type to ClusterIP in \`values\`, or add free addresses of your network like \`serviceAddresses: [192.168.1.240-192.168.1.250]\` to \`kubernetes\``,
    ),
  ];
}

function causeAndCure(site: Site, { className }: ChartClaim): string {
  const own = (site.volumes ?? volumesDefaults).class;
  const workers = withRole(site, "worker");
  const host = workers.find(({ roles }) => roles.includes("control-plane")) ?? workers[0]!;
  return className === undefined || className === own
    ? `since the site has no StorageClass; add \`host: ${host.name}\` to the release, whose disk then has the volume`
    : `since it asks for the StorageClass ${JSON.stringify(className)}; set its class to ${own} in \`values\``;
}

/** Invalid host names, and ways around a login. */
function ingressFaults(site: Site, release: Release): string[] {
  const invalid = hostFaults(site, release);
  if (invalid.length > 0 || site.web === undefined) return invalid;
  return [...bypassFaults(site, release), ...annotationFaults(site, release)];
}

const label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
const hostName = new RegExp(String.raw`^(\*|${label})(\.${label})*$`);

/** A name reaches the DNS servers' configuration before the API has validated it. */
function hostFaults({ web }: Site, { name, rendering }: Release): string[] {
  return (rendering?.facts?.rules ?? [])
    .filter(({ host }) => host.length > 253 || !hostName.test(host))
    .map(
      ({ ingress, host }) =>
        `the chart's Ingress ${ingress} has the host ${quoted(host)}, which is not a DNS name in lower case; set one like ${name}.${web?.domain ?? "example.org"} in \`values\``,
    );
}

const describe = ({ ingress, host }: IngressRule) => `the chart's Ingress ${ingress} for ${host}`;

function bypassFaults(site: Site, release: Release): string[] {
  return bypassingRules(site, release).flatMap((rule) => {
    const problem = `${describe(rule)} leads to ${rule.service} without its login`;
    if (otherClassesOf(site).includes(rule.className))
      return rule.foreignAuth
        ? []
        : `${problem}, through another ingress controller; remove its class in \`values\``;
    return rule.isHook && isServed(site, rule)
      ? `${problem}, which Croft cannot add to a Helm hook; disable it in \`values\``
      : [];
  });
}

function annotationFaults(site: Site, release: Release): string[] {
  const pageName = ({ host }: IngressRule) => /^[a-z0-9-]+/.exec(host)?.[0] ?? release.name;
  return (release.rendering?.facts?.rules ?? [])
    .filter((rule) => rule.foreignAuth && isServed(site, rule))
    .filter((rule) => !(pageOver(site, rule)?.login ?? getsLogin(site, release, rule)))
    .map(
      (rule) =>
        `${describe(rule)} relies on ${rule.foreignAuth}, which Traefik ignores; remove that annotation in \`values\`, or add ` +
        `\`page: { name: ${pageName(rule)}, service: ${rule.service}, port: ${rule.port ?? 80}, login: {} }\``,
    );
}
