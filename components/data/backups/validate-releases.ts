import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { ownValue } from "#inventory/source";
import { didYouMean, suggest } from "#inventory/suggest";
import { draftContainers, endsBecause, found } from "../../releases/validate/drafts";
import { chartVolumeFindings, volumeFindings } from "./validate-volumes";

/**
 * Each of `backups.releases` exists, with volumes and with the containers that it names. A chart's
 * containers are unknown.
 */
export function releaseFindings(draft: Draft): Finding[] {
  const { inventory, isRefused } = draft;
  const { releases = {}, backups } = inventory;
  return Object.entries(backups?.releases ?? {}).flatMap(([name, backup]) => {
    const path = ["backups", "releases", name];
    if (isRefused(["releases"]) || isRefused(["releases", name])) return [];
    const release = ownValue(releases, name);
    if (release === undefined) return unknown(path, "there is no release", Object.keys(releases));
    if (release.chart !== undefined)
      return "volumes" in inventory || isRefused(["volumes"]) || mayClaim(draft)
        ? [
            ...found(
              [...path, "check"],
              backup?.check !== undefined &&
                "is for a drill, which a chart cannot have; remove this",
            ),
            ...chartVolumeFindings(draft, name),
          ]
        : found(
            path,
            "has no volumes to back up, since there is no `volumes` section; remove this",
          );
    const containers = draftContainers(draft).filter((container) => container.release === name);
    if (containers.length === 0) return [];
    const names = containers
      .filter(({ config }) => !endsBecause(config))
      .map((container) => container.name);
    const jobs = containers
      .filter(({ config }) => config.schedule)
      .map((container) => container.name);
    const ofCommands = (["before", "check"] as const).flatMap((field) =>
      Object.keys(backup?.[field] ?? {})
        .filter(
          (container) =>
            !names.includes(container) && !isRefused(["releases", name, "programs", container]),
        )
        .flatMap((container) =>
          jobs.includes(container)
            ? found(
                [...path, field, container],
                `${container} has a \`schedule\`, so it is not running at a ${field === "check" ? "drill" : "backup"}; remove this`,
              )
            : unknown([...path, field, container], `${name} has no container`, names),
        ),
    );
    return [...volumeFindings(draft, name, containers), ...ofCommands];
  });
}

function unknown(path: Path, what: string, known: readonly string[]): Finding[] {
  const name = String(path.at(-1));
  const only = known.length === 0 ? "" : `, only ${known.map(shown).join(", ")}`;
  const rest = suggest(name, known) ? `; ${didYouMean(name, known)}` : `${only}; remove this`;
  return [{ path, reason: `${what} ${shown(name)}${rest}` }];
}

/** What the schema has refused may be a volume with a size. */
function mayClaim(draft: Draft): boolean {
  return draftContainers(draft).some(({ path, config: { volumes } }) => {
    if (volumes === undefined)
      return draft.isRefused(path) || draft.isRefused([...path, "volumes"]);
    const all = Object.values(volumes);
    return all.length === 0 || all.some((volume) => typeof volume !== "object" || !volume.path);
  });
}
