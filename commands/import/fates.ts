import { workerOf } from "../../components/data/volumes/local";
import { sharedFilesOf } from "../../components/data/shared-files";
import { isWithin } from "../../components/releases/containers/containers";
import type { Site } from "../../inventory/site";
import { table } from "../table";
import { isOutside, type OldPlace, workerAt } from "./folders";
import { type ComposeMount, isShared } from "./mounts";
import type { ImportPlan } from "./plan";

/** The table of what becomes of each mount. @param site with the new release */
export function renderFates(plan: ImportPlan, site: Site, old: OldPlace | undefined): string[] {
  if (plan.mounts.length === 0) return [];
  const release = site.releases.find(({ name }) => name === plan.release)!;
  const from = workerAt(old, site);
  const remarks = new Set<string>();
  const fateOf = ({ program, source, mountPath }: ComposeMount): [string, string] => {
    const { files = {}, tmpfs = {}, devices = [] } = plan.programs[program]!;
    const { volumes, pod } = release.programs!.find(({ name }) => name === program)!;
    const host = workerOf(site, release, { pod });
    const volume = volumes.find((volume) => volume.mountPath === mountPath);
    if (volume === undefined) {
      if (mountPath in tmpfs) return ["tmpfs", "start empty"];
      if (source && devices.includes(source)) return [`device of ${host}`, "-"];
      const isInlined = Object.keys(files).some((path) => isWithin(path, mountPath));
      return isInlined ? ["`files`", "are in the inventory"] : ["nothing", "are left out"];
    }
    if ("path" in volume) {
      if (!volume.readOnly)
        remarks.add("A `path` is used in place, so stop the old container first.");
      if (isShared(volume.path, site)) return ["`path` on shared storage", "are not copied"];
      return [`\`path\` on ${host}`, host === from ? "stay where they are" : "are not copied"];
    }
    const place = "local" in volume || sharedFilesOf(site).length === 0 ? host : "shared storage";
    if (source && isOutside(source, old))
      remarks.add(
        "The copy of a folder outside the Compose project gets none of its later changes. If anything else reads or writes that " +
          "folder, make it a `path`.",
      );
    return [
      `volume on ${place}`,
      `are copied once${from && from !== place ? `, and leave ${from}` : ""}`,
    ];
  };
  const rows = plan.mounts.map((mount) => [
    mount.written ?? "-",
    `${mount.program}:${mount.mountPath}`,
    ...fateOf(mount),
  ]);
  return [...table([["SOURCE", "MOUNTED AT", "BECOMES", "ITS DATA"], ...rows]), ...remarks];
}
