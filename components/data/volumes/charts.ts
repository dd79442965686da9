/** Which volume each claim of a chart gets. */
import { isNode, type Site } from "#inventory/site";
import { sharedFilesOf } from "../shared-files";
import { type Location, sharedStorage } from "./live/folders";
import { type LocalPlace, locationOf } from "./live/local-disk";
import { type ClaimRequest, volumesDefaults } from "./schema";

type Release = Site["releases"][number];

export interface ChartClaim extends ClaimRequest {
  /** The release that restores and moves it. */
  readonly release: Release;
  /** "NAMESPACE/NAME" */
  readonly claim: string;
  /** Undefined if Croft does not serve it. */
  readonly location: Location | undefined;
}

/** Whether all nodes have one directory, which the provisioner needs. */
export const canProvision = (site: Site): boolean =>
  sharedFilesOf(site).length > 0 || site.hosts.filter(isNode).length === 1;

/**
 * Whether a release brings the volumes of a StorageClass.
 * @param className undefined for the default one
 */
export const isServedByRelease = ({ releases }: Site, className: string | undefined): boolean =>
  releases.some(({ rendering }) => rendering?.facts?.storageClasses.includes(className ?? null));

/** Where a chart's claims are local; undefined if they are not. */
export function localPlaceOf(site: Site, { chart, host, disk }: Release): LocalPlace | undefined {
  const { defaultHost, localCharts = true } = site.volumes ?? {};
  const chosen = host ?? (localCharts || disk ? defaultHost : undefined);
  return chart && chosen ? { host: chosen, ...(disk && { disk }) } : undefined;
}

/** The claims that the rendered charts create. */
export function chartClaims(site: Site): ChartClaim[] {
  const own = (site.volumes ?? volumesDefaults).class;
  return site.releases.flatMap((creator) =>
    (creator.rendering?.facts?.requests ?? []).map((request) => {
      const { name, className = own } = request;
      const release = ownerOf(site, creator, name);
      const place = localPlaceOf(site, (creator.host ?? creator.disk) ? creator : release);
      // Many charts write an empty class if their values name none. No provisioner may serve that.
      const isLocal =
        place && (className === own || (className === "" && !isServedByRelease(site, "")));
      const isShared = className === own && canProvision(site);
      const location = isLocal ? locationOf(place) : isShared ? sharedStorage : undefined;
      return { ...request, release, claim: `${creator.namespace}/${name}`, location };
    }),
  );
}

/** A release without pods creates a claim for the `existingClaim` of another. */
function ownerOf({ releases }: Site, creator: Release, name: string): Release {
  const users = releases.filter(
    ({ namespace, rendering }) =>
      namespace === creator.namespace && rendering?.facts?.claims.mounted.includes(name),
  );
  return users.length === 1 && creator.rendering!.facts!.images.length === 0 ? users[0]! : creator;
}
