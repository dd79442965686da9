import { createHash } from "node:crypto";
import { catalogue } from "../../artifacts/catalogue";
import { rowKey } from "../../artifacts/lock";
import type { ArtifactSources } from "../../artifacts/resolve";
import { versionsOf } from "../../artifacts/stated";
import { smallSite } from "./site";

/**
 * The whole catalogue for the versions that a site states, with a different hash for each row, from
 * a mirror.
 */
export function everyArtifact(
  site: Parameters<typeof versionsOf>[0] = smallSite(),
): ArtifactSources {
  const rows = catalogue(versionsOf(site));
  const lock = rows.map((row) => ({
    name: row.name,
    version: row.version,
    architecture: row.architecture,
    source: row.source,
    sha256: createHash("sha256").update(rowKey(row)).digest("hex"),
  }));
  const mirror = { http: "http://192.0.2.250:8480", registry: "http://192.0.2.250:8481" };
  return { catalogue: rows, lock, mirror };
}
