/** Which resources a run for some releases concerns, as patterns of URNs for Pulumi's `--target`. */
import type { Release } from "../../releases/schema";

/** Each resource of a release is named after it. No release has a dot or a blank in its name. */
const prefixes = ["releases", "ports", "policies", "web", "monitoring-pods"];

/** A release with its images, network policies, ports, routes and certificates, and the data guard, which checks its secrets. */
export const ownTargets = ({ name, programs = [] }: Release): string[] => [
  "**:ReleaseData::releases",
  ...prefixes.map((prefix) => `**::${prefix}-${name}`),
  ...[`**::releases-${name}.secrets`, `**::web-${name}.*`, `**::web-${name} *`],
  ...(programs.some(({ build }) => build) ? ["**:KeptImages::*"] : []),
];

/** Whatever has an entry for each release, and the components in which its own resources may be the first. */
export const sharedTargets: readonly string[] = [
  "**:AppliedSite::*",
  "**:Connections::*",
  ...["Files", "Packages", "Firewall"].map((kind) => `**:ManagedHost$croft:host:${kind}::*`),
  ...[
    "Backups",
    "LoadBalancer",
    "NameServers",
    "ServiceAddresses",
    "Volumes",
    "VolumeSizes",
  ].flatMap((component) => [`**:${component}::*`, `**:${component}$**`]),
  ...["Builds", "Monitoring", "Web", "AcmeCertificates", "DnsChallenge"].map(
    (component) => `**:${component}$croft:host:**`,
  ),
  ...["**::builds", "**::ports", "**::releases", "**::monitoring-pods", "**::policies-*"],
  ...["**:ClusterReader$**", "**::web", "**::web.*", "**::web-croft-web.*"],
];

/** The release that a resource of this name belongs to; undefined if it is none's. */
export function releaseOfResource(name: string, releases: readonly Release[]): string | undefined {
  const [stem] = name.split(/[. ]/);
  return releases.find((release) => prefixes.some((prefix) => stem === `${prefix}-${release.name}`))
    ?.name;
}
