import { catalogue } from "../../artifacts/catalogue";
import { mirrorImage } from "../../artifacts/resolve";
import type { Upstream } from "../../artifacts/upstream";
import { versions } from "../../artifacts/versions";
import type { Progress } from "../progress";
import { buildCephImage, isBuildable } from "./images/ceph";
import { storedDigest } from "./registry";

/**
 * The version of Ceph that the twin of a site runs. It is the site's own if the mirror has that
 * image or can copy it, and otherwise the patch release that Debian has. A series that the lab does
 * not know is replaced by the pinned one. The caller holds the cache's lock, since the image may
 * have to be built to learn its version.
 */
export async function labCeph(
  stated: string,
  upstream: Pick<Upstream, "answers">,
  progress: Progress,
): Promise<string> {
  const wanted = isBuildable(stated) ? stated : versions.ceph;
  const row = catalogue({ ...versions, ceph: wanted }).find(({ name }) => name === "ceph")!;
  const available =
    storedDigest(mirrorImage(row)) !== undefined ||
    (await upstream.answers(`https://${row.source.split("/")[0]}/`));
  const version = available ? wanted : (await buildCephImage(wanted, progress)).version;
  if (version !== stated) progress(`the lab has no Ceph ${stated}, so the twin runs ${version}`);
  return version;
}
