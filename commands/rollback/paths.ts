import { isHostPath, type OpenBackup } from "../../components/data/recovery/contents";
import type { Release } from "../../components/releases/schema";
import { UsageError } from "../command-line";
import { type Dialogue, isYes } from "../run";

export interface PathChoice {
  /** Whether the paths that are not `live` go back too. @default absent: the user is asked */
  readonly withPaths?: boolean;
  readonly yes: boolean;
}

/**
 * The paths that a rollback restores, of those that are not `live`. They may have a database that
 * the new version has converted, but other software may write there too, so only the user can
 * decide.
 * @throws UsageError if nobody has decided, and nobody is asked
 */
export async function pathsToRestore(
  { name: release, programs = [], rendering }: Release,
  backup: OpenBackup,
  { withPaths, yes }: PathChoice,
  { ask, say }: Dialogue,
): Promise<string[]> {
  const ofChart = rendering?.facts?.containers.flatMap(({ mounts }) => mounts) ?? [];
  const mounted = [...programs.flatMap(({ volumes }) => volumes), ...ofChart].flatMap((mount) =>
    "path" in mount ? mount.path : [],
  );
  const paths = backup.volumes
    .filter((volume) => isHostPath(volume) && !volume.isLive && mounted.includes(volume.name))
    .map(({ name }) => name);
  if (paths.length === 0 || withPaths !== undefined) return withPaths ? paths : [];
  const named = paths.join(" and ");
  const situation = `The backup also has ${named}, where the new version of ${release} may have converted data.`;
  if (yes || ask === undefined)
    throw new UsageError(
      `${situation} Add --with-paths to restore that too, which also takes back what others have written there, ` +
        "or --without-paths to start the old version on the present data.",
    );
  say(`${situation} A restore also takes back what others have written there.`);
  const chosen = [];
  for (const path of paths) {
    let answer = "";
    // Neither answer is harmless, so there is no default.
    while (!/^(y(es)?|no?)$/i.test(answer))
      answer = (await ask(`Restore ${path} too? [yes, no] `)).trim();
    if (isYes(answer)) chosen.push(path);
  }
  return chosen;
}
