import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { sha256 } from "#provider/text";
import { chartClaims } from "../../data/volumes/charts";
import { DiskLinks } from "../../data/volumes/kinds/disk-links/resource";
import { sharedStorage } from "../../data/volumes/live/folders";
import { locationOf, parseLocation } from "../../data/volumes/live/local-disk";
import { localVolumes } from "../../data/volumes/local";
import { isClaim, siteVolumes } from "../../data/volumes/model";
import { volumeHosts, volumesBacking, volumesDirectory } from "../../data/volumes/plan";
import { acceptedLosses } from "../../kubernetes/live/pods/unkept";
import { planImpliedNamespaces } from "../../migrations/default-namespace";
import { ChartVolumes } from "../kinds/chart-volumes/resource";
import { allows } from "../schema/allowances";
import { ReleaseData } from "../kinds/release-data/resource";
import { planAwaitedFolders } from "./host-folders";
import { planMounts } from "./mount-plan";
import { generatedSecretsOf, planDataUsers } from "./mounts";
import type { DataPlaces } from "./refusals";

/**
 * The resource that every release waits for, so that a run without a preview is refused before it
 * changes any.
 * @param secretValues by full name
 */
export function dataGuard(
  name: string,
  site: Site,
  secretValues: ReadonlyMap<string, pulumi.Output<string>>,
  parent: pulumi.Resource,
): ReleaseData {
  const users = planDataUsers(site);
  const watched = users.filter(
    ({ release, volumes, secrets }) =>
      !allows(release, "secret-changes") && Object.keys(volumes).length > 0 && secrets.length > 0,
  );
  const digests = (names: readonly string[]) =>
    Object.fromEntries(names.map((secret) => [secret, secretValues.get(secret)!.apply(sha256)]));
  const secrets = pulumi.secret(
    Object.fromEntries(watched.map((user) => [user.key, digests(user.secrets)])),
  );
  const generated = pulumi.secret(digests(users.flatMap((user) => generatedSecretsOf(site, user))));
  const places = planDataPlaces(site, pulumi.getStack());
  return new ReleaseData(name, { ...places, secrets, generated }, { parent });
}

/** Where the inventory declares the releases' data. */
export function planDataPlaces(site: Site, stack: string): DataPlaces {
  const sizes = siteVolumes(site)
    .filter(isClaim)
    .flatMap(({ release, claim, size }) => (release.chart ? [] : [[claim, size] as const]));
  const workers = withRole(site, "worker");
  const backing = volumesBacking(site);
  return {
    volumes: Object.fromEntries(planDataUsers(site).map(({ key, volumes }) => [key, volumes])),
    mounts: planMounts(site),
    acceptedLosses: acceptedLosses(site),
    sizes: Object.fromEntries(sizes),
    namespaces: Object.fromEntries(site.releases.map(({ name, namespace }) => [name, namespace])),
    impliedNamespaces: planImpliedNamespaces(site),
    abandoned: [...(site.volumes?.abandon ?? []), ...(site.volumes?.erase ?? [])],
    directory: volumesDirectory(site),
    volumeHosts: volumeHosts(site).map(accessOf),
    ...(backing && { backing }),
    awaited: planAwaitedFolders(site),
    workers: workers.map(accessOf),
    localHosts: workers.map((worker) => worker.name),
    stack,
  };
}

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
