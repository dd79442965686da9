/**
 * Which resources a run for some releases concerns, as patterns of URNs for Pulumi's `--target`.
 */
import type { Site } from "#inventory/site";
import { chartClaims } from "../../data/volumes/charts";
import { localVolumes } from "../../data/volumes/local";
import { planLocalVolumes, planVolumes } from "../../data/volumes/plan";
import type { Release } from "../../releases/schema";

/** Each resource of a release is named after it. No release has a dot or a blank in its name. */
const prefixes = ["releases", "ports", "policies", "web", "monitoring-pods"];

/** The resource that records where the volumes of releases are. */
export const guardTarget = "**:ReleaseData::releases";

/**
 * What provides the volumes. Pulumi would delete an undeclared one only together with all releases,
 * which depend on it.
 */
export const volumeTargets = (site: Site) => [
  ...(planLocalVolumes(site) ? ["**:LocalVolumes::volumes"] : []),
  ...(localVolumes(site).some(({ disk }) => disk) ? ["**:DiskLinks::releases"] : []),
  ...(chartClaims(site).some(({ location }) => location)
    ? ["**:ChartVolumes::releases", ...(planVolumes(site) ? ["**:ConfigMap::volumes"] : [])]
    : []),
];

/**
 * What a release needs to start: its images, secrets, network policies and the Services of its
 * ports.
 */
export const releaseTargets = ({ name, programs = [] }: Release): string[] => [
  ...["releases", "ports", "policies"].map((prefix) => `**::${prefix}-${name}`),
  `**::releases-${name}.secrets`,
  ...(programs.some(({ build }) => build) ? ["**:KeptImages::*"] : []),
];

/** Its Ingresses with their certificates. */
export const routeTargets = ({ name }: Release): string[] =>
  ["", ".*", " *"].map((rest) => `**::web-${name}${rest}`);

/** Its servers in the load balancers. */
export const serverTarget = ({ name }: Release): string => `**:Server::*.release-${name}.*`;

/** All that is a release's own, and the data guard, which checks its secrets. */
export const ownTargets = (release: Release): string[] => [
  guardTarget,
  ...releaseTargets(release),
  ...routeTargets(release),
  `**::monitoring-pods-${release.name}`,
];

/** What all routes share: Traefik with its logins, the load balancers, and the firewalls. */
export const routerTargets: readonly string[] = [
  ...["**::web", "**::web.*", "**:LoadBalancer::*", "**:LoadBalancer$**"],
  "**:ManagedHost$croft:host:Firewall::*",
];

/**
 * Whatever has an entry for each release, and the components in which its own resources may be the
 * first.
 */
export const sharedTargets: readonly string[] = [
  ...routerTargets,
  "**:AppliedSite::*",
  "**:Connections::*",
  ...["Files", "Packages"].map((kind) => `**:ManagedHost$croft:host:${kind}::*`),
  ...["Backups", "NameServers", "ServiceAddresses", "Volumes", "VolumeSizes"].flatMap(
    (component) => [`**:${component}::*`, `**:${component}$**`],
  ),
  ...["Builds", "Monitoring", "Web", "AcmeCertificates", "DnsChallenge"].map(
    (component) => `**:${component}$croft:host:**`,
  ),
  ...["**::builds", "**::ports", "**::releases", "**::monitoring-pods", "**::policies-*"],
  ...["**:ClusterReader$**", "**::web-croft-web.*"],
];

/** The release that a resource of this name belongs to; undefined if it is none's. */
export function releaseOfResource(name: string, releases: readonly Release[]): string | undefined {
  const [stem] = name.split(/[. ]/);
  return releases.find((release) => prefixes.some((prefix) => stem === `${prefix}-${release.name}`))
    ?.name;
}
