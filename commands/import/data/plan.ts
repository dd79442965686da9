import { posix } from "node:path";
import { releaseNamed } from "#components/data/recovery/release-named";
import { sharedStorage } from "#components/data/volumes/live/folders";
import { localFolder } from "#components/data/volumes/live/local-disk";
import { type Volume, volumesOf } from "#components/data/volumes/model";
import { placeAt } from "#components/data/volumes/places";
import { hasVolumes } from "#components/data/volumes/plan";
import { isWithin } from "#components/releases/containers/containers";
import type { Release } from "#components/releases/schema";
import type { Site } from "#inventory/site";
import { didYouMean } from "#inventory/suggest";
import { UsageError } from "../../command-line";

/** A folder of the old machine. */
export interface Source {
  /** As `ssh` takes it: "old", "pi@192.168.1.9". */
  readonly host: string;
  readonly folder: string;
}

/** @param arg "HOST:/FOLDER" @throws UsageError */
export function parseSource(arg: string): Source {
  const [, host, folder] = /^([^-\s/][^\s/]*):(\/.*)$/.exec(arg) ?? [];
  if (host === undefined || folder === undefined)
    throw new UsageError(
      `${arg} is not a machine and an absolute path; write it like old:/srv/wiki/db`,
    );
  return { host: host.replace(/[[\]]/g, ""), folder: posix.resolve(folder) };
}

/** @param arg "RELEASE:/PATH" or "RELEASE/CONTAINER:/PATH" @throws UsageError */
export function planTarget(site: Site, arg: string): { release: Release; volume: Volume } {
  const [, name, program, path] = /^([^:/]+)(?:\/([^:/]+))?:(\/.*)$/.exec(arg) ?? [];
  if (name === undefined || path === undefined)
    throw new UsageError(
      `${arg} is not a release and the path of its volume; write it like wiki:/var/lib/mysql`,
    );
  const release = releaseNamed(site, name);
  if (release.programs === undefined)
    throw new UsageError(
      `${name} is a chart, whose paths the inventory does not know; copy into its claim's folder by hand (docs/concepts/data.md#where-data-are)`,
    );
  const all = volumesOf(site, release).flatMap((volume) =>
    volume.mounts.map((mount) => ({ ...mount, volume })),
  );
  if (all.length === 0)
    throw new UsageError(
      `${name} has no volume; give its container \`volumes: { ${path}: 10Gi }\``,
    );
  const found = all.filter(
    (mount) =>
      mount.mountPath === posix.resolve(path) && mount.container === (program ?? mount.container),
  );
  const volume = found[0]?.volume;
  if (volume === undefined) {
    const known = all.map(
      (mount) => `${name}${program ? `/${mount.container}` : ""}:${mount.mountPath}`,
    );
    throw new UsageError(`${arg} is not a volume; ${didYouMean(arg, [...new Set(known)])}`);
  }
  if (found.some((mount) => mount.volume !== volume)) {
    const choices = found.map((mount) => `${name}/${mount.container}:${mount.mountPath}`);
    throw new UsageError(
      `several containers have a volume at ${path}; write ${choices.join(" or ")}`,
    );
  }
  const ofAll = [localFolder("*/*"), placeAt(site, sharedStorage, "*/*").folder];
  if (hasVolumes(site) && ofAll.some((folder) => isWithin(folder, volume.folder)))
    throw new UsageError(
      `${arg} is ${volume.folder}, where a copy would erase the volumes of all releases; give it a folder of its own as \`path\``,
    );
  return { release, volume };
}

/** What a copy would overwrite or remove in the volume. */
export class Losses {
  overwritten = 0;
  removed = 0;
  /** Size in bytes of the largest overwritten file, which briefly exists twice. */
  largest = 0;
  /** Some of their names. */
  readonly first: string[] = [];

  /**
   * @param line a line of rsync's output
   * @returns whether it has the format `--out-format='%i %l %n'`
   */
  take(line: string): boolean {
    const [, change, bytes, name = ""] = /^([*>ch.].{10}) (\d+) (.*)/.exec(line) ?? [];
    if (change === undefined) return false;
    if (change.startsWith("*") && !name.endsWith("/")) this.removed += 1;
    else if (/^[>ch][fL][^+]/.test(change)) {
      this.overwritten += 1;
      this.largest = Math.max(this.largest, Number(bytes));
    } else return true;
    if (this.first.length < 5) this.first.push(name);
    return true;
  }
}
