import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { sha256 } from "../../../provider/text";
import { localVolumes } from "../../volumes/local";
import { volumeHosts, volumesDirectory } from "../../volumes/plan";
import { allows } from "../schema/allowances";
import { planDataUsers } from "./changes";
import { planAwaitedFolders } from "./host-folders";
import { ReleaseData } from "../kinds/release-data/resource";

/**
 * The resource that every release waits for, so that a run without a preview is refused before it changes any. Undefined if
 * there are only charts without secrets and claims.
 * @param secretValues by full name
 */
export function dataGuard(
  name: string,
  site: Site,
  secretValues: ReadonlyMap<string, pulumi.Output<string>>,
  parent: pulumi.Resource,
): ReleaseData | undefined {
  const users = planDataUsers(site);
  if (users.length === 0) return undefined;
  const watched = users.filter(
    ({ release, volumes, secrets }) =>
      !allows(release, "secret-changes") && Object.keys(volumes).length > 0 && secrets.length > 0,
  );
  const digests = (names: readonly string[]) =>
    Object.fromEntries(names.map((one) => [one, secretValues.get(one)!.apply(sha256)]));
  const sizes = site.releases.flatMap(({ namespace, programs = [] }) =>
    programs
      .flatMap(({ volumes }) => volumes)
      .flatMap((one) => ("claim" in one ? [[`${namespace}/${one.claim}`, one.size] as const] : [])),
  );
  const workers = withRole(site, "worker");
  return new ReleaseData(
    name,
    {
      volumes: Object.fromEntries(users.map(({ key, volumes }) => [key, volumes])),
      secrets: pulumi.secret(
        Object.fromEntries(watched.map((one) => [one.key, digests(one.secrets)])),
      ),
      sizes: Object.fromEntries(sizes),
      abandoned: [...(site.volumes?.abandon ?? []), ...(site.volumes?.erase ?? [])],
      directory: volumesDirectory(site),
      volumeHosts: volumeHosts(site).map(accessOf),
      awaited: planAwaitedFolders(site),
      workers: workers.map(accessOf),
      localHosts: localVolumes(site).length > 0 ? workers.map((one) => one.name) : [],
      stack: pulumi.getStack(),
    },
    { parent },
  );
}
