import { createHash, type Hash } from "node:crypto";
import {
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  realpathSync,
  statSync,
} from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { printable } from "#inventory/one-line";
import { type Build, builtTagPrefix } from "#components/releases/schema/build";
import { size } from "#components/common/units";
import { readText, TextFileError } from "#inventory/text-file";
import { Dockerignore } from "./dockerignore";

/** Every preview reads the whole context, and every build sends it. */
const maxContextBytes = 2 ** 30;

/**
 * These differ between two clones of the same commit. An exception in the .dockerignore brings them
 * back.
 */
const alwaysIgnored = "**/.git\n**/.DS_Store\n";

const maxListed = 3;

/** A context that cannot be built. The message says what to do. */
export class ContextError extends Error {
  constructor(message: string) {
    super(printable(message));
  }
}

export interface ContextEntry {
  /** Relative to the context. */
  readonly path: string;
  /** Other permissions and the owner depend on the workstation, so no image gets them. */
  readonly type: "folder" | "file" | "executable" | "link";
  readonly bytes: number;
}

/** What a build gets. */
export interface Context {
  /** Absolute. */
  readonly folder: string;
  /** Its text. */
  readonly dockerfile: string;
  /** Each folder comes before its content, which is in name order. */
  readonly entries: readonly ContextEntry[];
  /** A hash of all this and of the build's options, the same on every workstation. */
  readonly tag: string;
}

/**
 * Reads a build's context. It follows no symbolic link in it.
 * @param project the folder that `build.context` is relative to
 * @throws ContextError
 */
export function readContext(build: Build, project: string): Context {
  try {
    const folder = folderOf(build, project);
    const dockerfile = readText(
      resolve(folder, build.dockerfile),
      join(build.context, build.dockerfile),
    );
    const ignoreFile =
      [`${build.dockerfile}.dockerignore`, ".dockerignore", ".containerignore"].find((name) =>
        existsSync(join(folder, name)),
      ) ?? ".dockerignore";
    const shownIgnoreFile = join(build.context, ignoreFile);
    const entries = entriesBelow(folder, "", rulesIn(join(folder, ignoreFile), shownIgnoreFile));
    refuseLinksOut(folder, entries, shownIgnoreFile);
    refuseSize(entries, build.context, shownIgnoreFile);
    const hash = createHash("sha256").update(
      JSON.stringify([dockerfile, Object.entries(build.args).sort(), build.target]),
    );
    for (const entry of entries) addEntry(hash, folder, entry);
    return { folder, dockerfile, entries, tag: builtTagPrefix + hash.digest("hex").slice(0, 12) };
  } catch (error) {
    if (error instanceof TextFileError) throw new ContextError(error.message);
    const { code, path } = error as NodeJS.ErrnoException;
    if (path === undefined) throw error;
    throw new ContextError(
      `${path} cannot be read (${code}); make it readable, or add it to the context's .dockerignore`,
    );
  }
}

function folderOf({ context, dockerfile }: Build, project: string): string {
  const folder = resolve(project, context);
  const found = (path: string) => statSync(path, { throwIfNoEntry: false });
  if (!found(folder)?.isDirectory())
    throw new ContextError(
      `${context} ${found(folder) ? "is not a folder" : "does not exist"}; write the path of the folder with the Dockerfile, relative to the project`,
    );
  if (!found(resolve(folder, dockerfile))?.isFile())
    throw new ContextError(
      `${context} has no ${dockerfile}; create it, or name another file like \`build: { context: ${context}, dockerfile: docker/Dockerfile }\``,
    );
  return realpathSync(folder);
}

function rulesIn(file: string, shown: string): Dockerignore {
  const text = existsSync(file) ? readText(file, shown) : "";
  try {
    return new Dockerignore(alwaysIgnored + text);
  } catch (error) {
    throw new ContextError(
      `${(error as Error).message} in ${shown} is not a valid pattern; correct it, or write \\[ for a bracket in a name`,
    );
  }
}

/** Sockets, pipes and devices are left out. */
function entriesBelow(root: string, folder: string, rules: Dockerignore): ContextEntry[] {
  return readdirSync(join(root, folder))
    .sort()
    .flatMap((name): ContextEntry[] => {
      const path = join(folder, name);
      const isExcluded = rules.excludes(path);
      if (isExcluded && !rules.mayIncludeBelow(path)) return [];
      const found = lstatSync(join(root, path));
      if (found.isDirectory()) {
        const below = entriesBelow(root, path, rules);
        return isExcluded && below.length === 0
          ? []
          : [{ path, type: "folder", bytes: 0 }, ...below];
      }
      if (isExcluded) return [];
      if (found.isSymbolicLink()) return [{ path, type: "link", bytes: 0 }];
      const type = found.mode & 0o111 ? "executable" : "file";
      return found.isFile() ? [{ path, type, bytes: found.size }] : [];
    });
}

/** In the image, such a link would lead to nothing, or to another file than on the workstation. */
function refuseLinksOut(root: string, entries: readonly ContextEntry[], ignoreFile: string): void {
  const isOutside = (path: string) => /^\.\.(\/|$)/.test(relative(root, path));
  const leaving = entries.flatMap(({ path, type }) => {
    if (type !== "link") return [];
    const link = join(root, path);
    const target = readlinkSync(link);
    const leaves =
      isAbsolute(target) ||
      isOutside(resolve(dirname(link), target)) ||
      (existsSync(link) && isOutside(realpathSync.native(link)));
    return leaves ? [`${path} -> ${target}`] : [];
  });
  if (leaving.length === 0) return;
  const more = leaving.length > maxListed ? ` and ${leaving.length - maxListed} more` : "";
  throw new ContextError(
    `a symbolic link is absolute or leads out of the context: ${leaving.slice(0, maxListed).join(", ")}${more}; ` +
      `replace it with a copy or a relative link within the context, or add it to ${ignoreFile}`,
  );
}

function refuseSize(entries: readonly ContextEntry[], context: string, ignoreFile: string): void {
  const total = entries.reduce((sum, { bytes }) => sum + bytes, 0);
  if (total <= maxContextBytes) return;
  const byTop = new Map<string, number>();
  for (const { path, bytes } of entries) {
    const top = path.split("/")[0]!;
    byTop.set(top, (byTop.get(top) ?? 0) + bytes);
  }
  const largest = [...byTop]
    .filter(([, bytes]) => bytes >= total / 100)
    .sort(([, left], [, right]) => right - left)
    .slice(0, maxListed)
    .map(([top, bytes]) => `${top} (${size(bytes)})`);
  const where = largest.length > 0 ? `, most of it in ${largest.join(", ")}` : "";
  throw new ContextError(
    `${context} has ${size(total)}${where}, but a context may have ${size(maxContextBytes)}; ` +
      `add what the image does not need to ${ignoreFile}, and keep large data in a volume`,
  );
}

const block = Buffer.allocUnsafe(2 ** 18);

function addEntry(hash: Hash, root: string, { path, type, bytes }: ContextEntry): void {
  const full = join(root, path);
  hash.update(JSON.stringify([path, type, type === "link" ? readlinkSync(full) : bytes]));
  if (type === "link" || type === "folder") return;
  const file = openSync(full, "r");
  try {
    for (let length; (length = readSync(file, block)) > 0;) hash.update(block.subarray(0, length));
  } finally {
    closeSync(file);
  }
}
