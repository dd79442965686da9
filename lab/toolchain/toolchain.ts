import { chmodSync, linkSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Upstream } from "../../artifacts/upstream";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { run } from "../twin/run";
import { cacheEntry, knownEntry, type CacheEntry } from "./cache-entry";
import { withFileLock } from "./file-lock";
import { ensureGoBinary, knownGoBinary } from "./go-build";
import { goBinary } from "./go-binaries";
import { sha256OfFile, sha256OfTexts } from "./hash";
import { languageHostLauncher } from "./language-host";
import { tools, type Tool } from "./releases";

/**
 * Held while the cache is filled. Toolchain and mirror share this lock, since they build the same
 * binaries.
 */
export const cacheLock = (): string => join(cacheFolder(), "fill.lock");

/** The workstation's architecture, and that of the lab's hosts, which run on its kernel. */
const architecture = "amd64";

/** File name to path. */
type Files = Record<string, string>;

const paths = ({ folder, files }: CacheEntry): Files =>
  Object.fromEntries(Object.keys(files).map((name) => [name, join(folder, name)]));

/**
 * Name and key of a tool's cache entry when it is downloaded. A release never changes, so its URL
 * is enough as a key.
 */
const releaseEntry = ({ name, version, release }: Tool): [name: string, key: string] => [
  `${name}-${version}-release`,
  sha256OfTexts("release", JSON.stringify(release)),
];

async function fromRelease(tool: Tool, upstream: Upstream, progress: Progress): Promise<Files> {
  const { url, checksum, members } = tool.release;
  const file = url.slice(url.lastIndexOf("/") + 1);
  const expected = await upstream.checksum(checksum, file);
  const entry = await cacheEntry(...releaseEntry(tool), async (fresh) => {
    progress(`fetching ${tool.name} ${tool.version}`);
    const download = join(fresh, file);
    await upstream.download(url, download);
    const actual = await sha256OfFile(download);
    if (actual !== expected) throw new Error(`${url} has sha256 ${actual}, not ${expected}`);
    if (members === undefined) return chmodSync(download, 0o755);
    for (const [name, member] of Object.entries(members)) {
      const strip = `--strip-components=${member.split("/").length - 1}`;
      await run("tar", ["-xf", download, "-C", fresh, strip, member]);
      chmodSync(join(fresh, name), 0o755);
    }
    rmSync(download);
  });
  return paths(entry);
}

async function fromModules(tool: Tool, progress: Progress): Promise<Files> {
  const files: Files = {};
  for (const name of tool.binaries)
    Object.assign(
      files,
      paths(await ensureGoBinary(goBinary(name, tool.version), architecture, progress)),
    );
  return launched(files);
}

/**
 * Puts launchers in front of built binaries that must be started differently from released ones.
 */
async function launched(files: Files): Promise<Files> {
  const host = files["pulumi-language-nodejs"];
  if (host === undefined) return files;
  return { ...files, "pulumi-language-nodejs": await languageHostLauncher(host) };
}

/** The files of a tool if they are in the cache, downloaded or built. Needs no network. */
async function fromCache(tool: Tool): Promise<Files | undefined> {
  const released = await knownEntry(...releaseEntry(tool));
  if (released !== undefined) return paths(released);
  const files: Files = {};
  for (const name of tool.binaries) {
    const entry = await knownGoBinary(goBinary(name, tool.version), architecture);
    if (entry === undefined) return undefined;
    Object.assign(files, paths(entry));
  }
  return launched(files);
}

async function ensureTool(tool: Tool, upstream: Upstream, progress: Progress): Promise<Files> {
  const known = await fromCache(tool);
  if (known !== undefined) return known;
  if (!(await upstream.answers(tool.release.url))) return fromModules(tool, progress);
  try {
    return await fromRelease(tool, upstream, progress);
  } catch (error) {
    progress(`${(error as Error).message}; building ${tool.name} instead`);
    return fromModules(tool, progress);
  }
}

/**
 * Puts each file at `folder/name` by renaming, so that a shell that uses the folder never misses
 * one. These are hard links: the engine looks for its language host beside the file it runs from,
 * and warns in every preview if it finds it elsewhere.
 */
function link(folder: string, files: Files): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, path] of Object.entries(files)) {
    const fresh = join(folder, `.${name}.${process.pid}`);
    rmSync(fresh, { force: true });
    linkSync(path, fresh);
    renameSync(fresh, join(folder, name));
    rmSync(fresh, { force: true }); // needed if both were already the same file: renaming does nothing then
  }
}

/**
 * Provides everything that the workstation runs in one folder: downloaded from the release sites if
 * they answer, or else built from pinned Go modules. Cached by version. Concurrent runs wait for
 * each other.
 *
 * @returns path of the folder: pulumi, its language host, helm and kubectl
 * @throws Error when something can be neither downloaded nor built
 */
export function ensureToolchain(progress: Progress): Promise<string> {
  return ensureTools(tools, join(cacheFolder(), "bin"), progress);
}

/** Links these tools into a folder, after downloading or building them. @returns that folder */
export async function ensureTools(
  wanted: readonly Tool[],
  folder: string,
  progress: Progress,
): Promise<string> {
  await withFileLock(cacheLock(), async () => {
    const upstream = new Upstream();
    for (const tool of wanted) link(folder, await ensureTool(tool, upstream, progress));
  });
  return folder;
}

/** For a program that is always built from its Go module. @returns the folder with its files */
export async function ensureBuilt(name: string, progress: Progress): Promise<string> {
  const binary = goBinary(name);
  const { folder } =
    (await knownGoBinary(binary, architecture)) ??
    (await withFileLock(cacheLock(), () => ensureGoBinary(binary, architecture, progress)));
  return folder;
}

/** Upstream publishes no binary of it. @returns its path */
export async function ensureWireguardGo(progress: Progress): Promise<string> {
  return join(await ensureBuilt("wireguard-go", progress), "wireguard-go");
}
