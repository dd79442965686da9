import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { chartClaims } from "../../data/volumes/charts";
import { DiskLinks } from "../../data/volumes/kinds/disk-links/resource";
import { sharedStorage } from "../../data/volumes/live/folders";
import { locationOf, parseLocation } from "../../data/volumes/live/local-disk";
import { localVolumes } from "../../data/volumes/local";
import { ChartVolumes } from "../kinds/chart-volumes/resource";

/**
 * The resources that lead pods to their local volumes, as far as the site needs them.
 * @param opts must make them wait for the ReleaseData, or they could lead a pod away from its data
 */
export function volumeBindings(
  name: string,
  site: Site,
  kubeconfig: pulumi.Input<string>,
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource[] {
  const onDisks = localVolumes(site).filter(({ disk }) => disk !== undefined);
  const links = {
    locations: Object.fromEntries(onDisks.map((volume) => [volume.claim, locationOf(volume)])),
    workers: withRole(site, "worker").map(accessOf),
  };
  const claims = chartClaims(site).filter(({ location }) => location !== undefined);
  const local = claims
    .filter(({ location }) => location !== sharedStorage)
    .map(
      ({ claim, location, size, accessModes }) =>
        [claim, { host: parseLocation(location!).host, size, accessModes }] as const,
    );
  const volumes = {
    kubeconfig: pulumi.secret(kubeconfig),
    local: Object.fromEntries(local),
    shared: claims.flatMap(({ claim, location }) => (location === sharedStorage ? claim : [])),
  };
  return [
    ...(onDisks.length > 0 ? [new DiskLinks(name, links, opts)] : []),
    ...(claims.length > 0 ? [new ChartVolumes(name, volumes, opts)] : []),
  ];
}
