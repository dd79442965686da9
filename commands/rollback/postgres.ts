import { volumeAt } from "../../components/data/volumes/model";
import type { Release } from "../../components/releases/schema";
import { dataMountOf, layoutOf, majorOf } from "../../components/releases/upgrade/postgres/layout";
import { convertScript } from "../../components/releases/upgrade/postgres/pod";
import type { Versions } from "../../components/releases/upgrade/versions";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";
import type { NewLayout } from "../update/write-versions";

/**
 * The edits with which each PostgreSQL that goes back to another major version finds its restored
 * data.
 */
export async function restoredLayouts(
  release: Release,
  running: Versions,
  versions: Versions,
  { site, session }: SiteContext,
): Promise<NewLayout[]> {
  const edits: NewLayout[] = [];
  for (const { name: container, image, environment, volumes } of release.programs ?? []) {
    const [major, declared] = [majorOf(versions[container]), majorOf(image)];
    if (!major || !declared || (major === declared && major === majorOf(running[container])))
      continue;
    const path = dataMountOf(declared, environment, volumes)?.mount.mountPath;
    const place = path && volumeAt(site, release, container, path);
    if (!place) continue;
    const script = {
      text: convertScript('find_data "$folder" "$major"'),
      vars: { folder: place.folder, major: String(major) },
    };
    const folder = (await session.run(accessOf(place.host), script)).stdout.trim();
    if (folder !== "")
      edits.push({
        release: release.name,
        container,
        layout: layoutOf(major, path, folder),
      });
  }
  return edits;
}
