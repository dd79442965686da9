import { needsDump } from "../../artifacts/newer";
import {
  conversionGuide,
  dataMountOf,
  folderOf,
  layoutOf,
  majorOf,
} from "../../components/releases";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import type { ReleasePart } from "../release-versions";
import type { NewLayout, NewVersion } from "./write-versions";

/** What else another major version of PostgreSQL needs in the inventory, and what to say about it. */
export function planLayout(
  site: Site,
  part: ReleasePart,
  version: NewVersion,
): { edit?: NewLayout; notes: string[] } {
  if (!("image" in version) || !needsDump(part, version.image.tag)) return { notes: [] };
  const { release, container } = version;
  const { programs } = site.releases.find(({ name }) => name === release)!;
  const { image, environment, volumes } = programs!.find(({ name }) => name === container)!;
  const [old = Infinity, next = 0] = [majorOf(image), majorOf(version.image)];
  const found = old < next && dataMountOf(old, environment, volumes);
  if (!found || found.folder === undefined)
    return {
      notes: [
        `warning: another major version of PostgreSQL cannot open the present data; before \`${command("up")}\`, see ${conversionGuide}`,
      ],
    };
  const layout = layoutOf(next, found.mount.mountPath, folderOf(next));
  const notes = [
    ...(layout.to === layout.from ? [] : [`its volume is now mounted at ${layout.to}`]),
    ...(layout.pgdata ? [`PGDATA is now ${layout.pgdata}`] : []),
    `\`${command("up")}\` converts its data, and \`${command("drill", release)}\` rehearses that`,
  ];
  return { edit: { release, container, layout }, notes };
}
