import type { DataContext } from "../../components/data/lifecycle";
import { SshApi } from "../../components/kubernetes";
import {
  type Declared,
  differingKeys,
  imageNodes,
  newestRevision,
  phaseOf,
  progressOf,
  pullImages,
  type Release,
} from "../../components/releases";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";

/**
 * Checks that the `pulumi up` of a move is no upgrade, whose backup would look for the data in their old place.
 * @returns what pulls the release's images on the nodes where it will run
 * @throws UsageError
 */
export async function checkVersions(
  { name, namespace }: Release,
  declared: Pick<Declared, "values" | "versions" | "chart">,
  { site, session, say }: DataContext,
): Promise<() => Promise<void>> {
  const named = { release: name, namespace };
  const cluster = await SshApi.through(session, withRole(site, "control-plane").map(accessOf));
  const newest = await newestRevision(cluster, named);
  if (newest === undefined) return () => Promise.resolve();
  const { values, versions } = declared;
  const changed = differingKeys(
    phaseOf(await progressOf(cluster, named), newest).versions,
    versions,
  );
  if (changed.length > 0)
    throw new UsageError(
      `Nothing was changed, since the inventory also upgrades ${name}: the image or build of ${changed.join(", ")} differs from what is ` +
        "installed. Undo that edit, run this again, and upgrade afterwards.",
    );
  const upcoming = {
    ...declared,
    values: { ...values, logins: newest.config?.["logins"] },
    known: versions,
  };
  return () => pullImages(session, upcoming, imageNodes(site), say);
}
