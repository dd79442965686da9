import type { ArtifactSources } from "#artifacts/resolve";
import { isNode, type Site } from "#inventory/site";
import { accessOf } from "#provider/access";
import { directoryOn } from "../../data/volumes/live/local-disk";
import { localVolumesOf } from "../../data/volumes/local";
import { planVolumes, volumeHosts } from "../../data/volumes/plan";
import { secretsFileName, type SecretsPlace } from "../live/chart/secrets";
import type { Release } from "../schema";
import type { ChartFacts, ChartSource } from "./rendering";
import { pinsOf, pullsOf } from "./images";
import { ingressEdits } from "./ingress";
import { isLabelledChart } from "./isolation";
import { type DefinedKinds, definedKinds } from "./kinds";
import { type ChartEdits, hasEdits } from "./post-render";

/** What the provider needs to preview and prepare a change of a chart. */
export interface ChartPlan extends Pick<
  ChartFacts,
  "generated" | "helmWaits" | "stopped" | "privileges" | "nodePorts"
> {
  readonly source: ChartSource;
  readonly edits: ChartEdits;
  readonly definedKinds: DefinedKinds;
  /** The names of the workers that pull each image before an upgrade. */
  readonly pulls: Readonly<Record<string, readonly string[]>>;
  /** The claims that its backups are to cover. */
  readonly covered: ChartFacts["claims"];
  /** @default absent: it generates no secret, or has no data */
  readonly secretsPlace?: SecretsPlace;
}

export function planEdits(site: Site, sources: ArtifactSources, release: Release): ChartEdits {
  const host = site.volumes?.defaultHost && localVolumesOf(site, release)[0]?.host;
  const edits = {
    pins: pinsOf(site, sources, release),
    ...ingressEdits(site, release),
    ...(host && { host }),
    ...(isLabelledChart(site, release) && { label: release.name }),
  };
  // Any edit brings the post-renderer. A further one would have Helm upgrade an unchanged release.
  const hasClaims = Object.values(release.rendering?.facts?.claims ?? {}).flat().length > 0;
  return hasClaims && !hasEdits(edits) ? { ...edits, hasClaims } : edits;
}

/** Undefined if the site has no place for a chart's claims. */
export function secretsPlaceOf(site: Site, { name, namespace }: Release): SecretsPlace | undefined {
  const [local] = localVolumesOf(site, { name });
  if (local !== undefined)
    return {
      hosts: site.hosts.filter((host) => host.name === local.host).map(accessOf),
      file: `${directoryOn(local.disk)}/${local.claim}/${secretsFileName(name)}`,
    };
  const volumes = planVolumes(site);
  const hosts = volumeHosts(site).filter(isNode).map(accessOf);
  return volumes && { hosts, file: `${volumes.directory}/${namespace}/${secretsFileName(name)}` };
}

/** Undefined for a release that is not rendered before Helm runs. */
export function planChart(
  site: Site,
  sources: ArtifactSources,
  release: Release,
): ChartPlan | undefined {
  if (release.rendering === undefined) return undefined;
  const none = { created: [], mounted: [] };
  const { source, facts } = release.rendering;
  const {
    generated = {},
    helmWaits = true,
    stopped = [],
    privileges = [],
    nodePorts = [],
    claims = none,
  } = facts ?? {};
  const hasData = claims.created.length + claims.mounted.length > 0;
  const secretsPlace =
    hasData && Object.keys(generated).length > 0 && secretsPlaceOf(site, release);
  return {
    ...{ source, generated, helmWaits, stopped, privileges, nodePorts },
    edits: planEdits(site, sources, release),
    definedKinds: definedKinds(site, release),
    pulls: pullsOf(site, sources, release),
    covered: site.backups?.releases?.some(({ name }) => name === release.name) ? claims : none,
    ...(secretsPlace && { secretsPlace }),
  };
}
