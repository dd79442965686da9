import { posix } from "node:path";
import { isWithin } from "../../components/releases/containers/containers";
import { type Site, withRole } from "../../inventory/site";
import type { ReadPath } from "./compose/files";
import { isRelative } from "./compose/service";

/** Where a Compose file is on the old machine. */
export interface OldPlace {
  readonly host: string;
  readonly folder: string;
}

/** The old machine's name, if it is one of the site's workers. */
export function workerAt(old: OldPlace | undefined, site: Site): string | undefined {
  const written = old?.host.replace(/^.*@/, "");
  return withRole(site, "worker").find(
    ({ name, address }) => name === written || address === written,
  )?.name;
}

/** Whether a folder belongs neither to Docker nor to the Compose project. */
export function isOutside(source: string, old: OldPlace | undefined): boolean {
  if (isRelative(source)) return /^\.\.(\/|$)/.test(source);
  return (
    !source.startsWith("/var/lib/docker/") && !(old && isWithin(source, posix.resolve(old.folder)))
  );
}

/** One mount of a folder of the old machine. */
export interface Use {
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  /** The container's name. */
  readonly program: string;
}

const library =
  /(^|\/)(media|movies|films|tv(shows)?|shows|series|anime|videos|music|podcasts|(audio|e)?books|comics|photos|pictures|downloads|torrents|usenet)(\/|$)/i;

/** A deep target, such as /usr/src/app/media, is the application's own storage. */
const isLibrary = ({ source, target }: Use) =>
  target.split("/").length < 4 && library.test(`${target}/${posix.basename(source)}`);

/** Folders that applications only read, although Compose files seldom say `:ro`. */
const onlyRead =
  /(conf|initdb)\.d$|\/provisioning(\/|$)|^\/etc\/(prometheus|alertmanager|loki|promtail|telegraf|caddy|nginx\/templates)(\/|$)/;

const maxFiles = 20;
const maxBytes = 32 * 1024;

const overlap = (left: string, right: string) => isWithin(left, right) || isWithin(right, left);

/** Whether no container writes to a folder, or to one in or around it. */
const isUnwritten = (source: string, uses: readonly Use[], readPath: ReadPath) =>
  uses.every(
    (use) =>
      !overlap(use.source, source) ||
      use.readOnly ||
      onlyRead.test(use.target) ||
      isReadAtInit(use, uses, readPath),
  );

/** The container of another release that has a `path` in or around a folder. */
export function userOf(folder: string, { releases }: Site) {
  return releases
    .flatMap(({ programs = [] }) => programs)
    .find(({ volumes }) =>
      volumes.some((volume) => "path" in volume && overlap(volume.path, folder)),
    );
}

/**
 * Whether something outside the container fills or reads a folder, so that a copy in a volume would
 * be cut off from it. Containers that share a folder beside the Compose file can share a volume
 * instead.
 */
export function staysInPlace(
  source: string,
  uses: readonly Use[],
  site: Site,
  old: OldPlace | undefined,
): boolean {
  if (isOutside(source, old) && workerAt(old, site)) return true;
  if (source.startsWith("/var/lib/docker/")) return false;
  const related = uses.filter((use) => overlap(use.source, source));
  if (related.every(({ readOnly }) => readOnly)) return true;
  const isShared = new Set(related.map(({ program }) => program)).size > 1;
  if (isRelative(source) && !source.startsWith(".."))
    return isShared && related.some((use) => use.source !== source);
  return isShared || userOf(source, site) !== undefined || related.some(isLibrary);
}

/**
 * The texts of a folder beside the Compose file, by path in it. Undefined unless it has only a few
 * small settings.
 */
export function settingsIn(
  source: string,
  uses: readonly Use[],
  readPath: ReadPath,
): Map<string, string> | undefined {
  if (!isRelative(source) || !isUnwritten(source, uses, readPath)) return undefined;
  return textsIn(source, readPath);
}

/** Whether a database's init script names a file of the folder, and writes none there. */
function isReadAtInit(
  { source, target, program }: Use,
  uses: readonly Use[],
  readPath: ReadPath,
): boolean {
  const scripts = uses
    .filter(
      (use) => use.program === program && use.target.includes("initdb.d") && isRelative(use.source),
    )
    .flatMap((use) => [...(textsIn(use.source, readPath)?.values() ?? [])])
    .join("\n")
    .replace(/["']/g, "");
  if (scripts.replace(/>\s*/g, ">").includes(`>${target}/`)) return false;
  const words = scripts.split(/[\s;<=()]+/).filter((word) => word.startsWith(`${target}/`));
  return words.some(
    (word) =>
      word.includes("*") ||
      readPath(posix.join(source, posix.relative(target, word)))?.isFolder === false,
  );
}

function textsIn(source: string, readPath: ReadPath): Map<string, string> | undefined {
  const files = new Map<string, string>();
  // An array is iterated to its end while it grows.
  const paths = ["."];
  for (const path of paths) {
    const { entries, text } = readPath(posix.join(source, path)) ?? {};
    if (entries) paths.push(...entries.map((name) => posix.join(path, name)));
    else if (text === undefined) return undefined;
    else files.set(path, text);
    // The limit on paths ends a loop of symbolic links.
    if (files.size > maxFiles || paths.length > 3 * maxFiles) return undefined;
  }
  const texts = [...files.values()].join("");
  // A folder with only an empty .gitkeep is meant for data.
  return texts !== "" && Buffer.byteLength(texts) <= maxBytes ? files : undefined;
}
