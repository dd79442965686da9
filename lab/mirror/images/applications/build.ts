import {
  chmodSync,
  chownSync,
  linkSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import type { Progress } from "#lab/progress";
import { cacheEntry } from "#lab/toolchain/cache-entry";
import { goBinary } from "#lab/toolchain/go-binaries";
import { ensureGoBinary, goBinaryKey } from "#lab/toolchain/go-build";
import { sha256OfTexts } from "#lab/toolchain/hash";
import { debianSources, expirySetting } from "#lab/twin/debian-sources";
import { expiryHooks } from "#lab/twin/recipe";
import { run } from "#lab/twin/run";
import { searchPath, writeLayout } from "../layout";
import { type ApplicationRecipe, recipeFile } from "./recipe";

const usualRelease = "trixie";

/** The packages of Debian 12 still have files in /bin and /lib. */
const mergeUsr =
  '--setup-hook=cd "$1" && for name in bin sbin lib lib64; do mkdir -p usr/$name && ln -s usr/$name .; done';

/**
 * Packages are only unpacked: these need no maintainer scripts, and so none of the tools that those
 * would call.
 */
const rootfsArguments = ({ packages, release = usualRelease }: ApplicationRecipe): string[] => [
  "--variant=extract",
  ...(release === "bookworm" ? [mergeUsr] : []),
  `--include=${["base-files", "busybox", ...packages].join(",")}`,
  '--extract-hook=chroot "$1" /usr/bin/busybox --install -s /usr/bin',
  '--extract-hook=cd "$1/usr/share" && rm -rf doc info locale man',
  "--skip=output/dev",
  release,
];

const read = (file: string): string => readFileSync(recipeFile(file), "utf8");

/** Hash of everything the image is made from; computed without building anything. */
export function applicationKey(recipe: ApplicationRecipe): string {
  const { programs, goBinaries = {}, downloads } = recipe;
  const files = [...Object.values(programs), ...(downloads ? [downloads.list] : [])];
  const built = Object.values(goBinaries).map((name) => goBinaryKey(goBinary(name), "amd64"));
  const sources = [...rootfsArguments(recipe), ...files.map(read), ...built];
  return sha256OfTexts(JSON.stringify(recipe), ...sources);
}

/** Where the image came from, for the lock file. */
export const applicationOrigin = ({
  goBinaries = {},
  downloads,
  release = usualRelease,
}: ApplicationRecipe): string =>
  [
    `built from the packages of Debian ${release}`,
    ...Object.values(goBinaries).map((name) => goBinary(name).origin),
    ...(downloads ? [downloads.origin] : []),
  ].join(" and ");

/**
 * Writes the image as an OCI layout. The caller holds the cache's lock.
 * @throws Error if a download has another hash, or a tool fails
 */
export async function buildApplication(
  recipe: ApplicationRecipe,
  layout: string,
  progress: Progress,
): Promise<void> {
  const { downloads, start, release = usualRelease } = recipe;
  const args = rootfsArguments(recipe);
  const cached = [
    await cachedLayer(args, async (tar) =>
      run("mmdebstrap", [...expiryHooks(await expirySetting()), ...args, tar, "-"], {
        env: { ...process.env, SOURCE_DATE_EPOCH: "0" },
        input: debianSources(release),
        timeoutSeconds: 1200,
      }),
    ),
  ];
  if (downloads !== undefined)
    cached.push(
      await cachedLayer([read(downloads.list)], (tar) =>
        pack(tar, (tree) => downloads.fetch(recipeFile(downloads.list), tree)),
      ),
    );
  const own = `${layout}.tar`;
  await pack(own, (tree) => writeFiles(recipe, tree, progress));
  // writeLayout moves its tar files; a hard link keeps them in the cache without a copy.
  const links = cached.map((tar, index) => {
    const link = `${layout}.${index}.tar`;
    rmSync(link, { force: true });
    linkSync(tar, link);
    return link;
  });
  const env = [searchPath, "LANG=C.UTF-8"];
  await writeLayout(layout, [...links, own], { architecture: "amd64", env, ...start });
}

/** @param sources everything that the layer depends on @returns path of its tar file */
async function cachedLayer(
  sources: readonly string[],
  make: (tar: string) => Promise<unknown>,
): Promise<string> {
  const key = sha256OfTexts(...sources);
  const { folder } = await cacheEntry(`layer-${key.slice(0, 12)}`, key, async (fresh) => {
    await make(join(fresh, "layer.tar"));
  });
  return join(folder, "layer.tar");
}

/**
 * Writes a tar of what `fill` puts into an empty folder. Unlike `stableTar`, it keeps the owners.
 */
async function pack(tar: string, fill: (tree: string) => Promise<void>): Promise<void> {
  const tree = `${tar}.tree`;
  rmSync(tree, { recursive: true, force: true });
  mkdirSync(tree, { recursive: true });
  await fill(tree);
  const stable = ["--sort=name", "--mtime=@0", "--numeric-owner"];
  await run("tar", [...stable, "-cf", tar, "-C", tree, "."], { timeoutSeconds: 600 });
  rmSync(tree, { recursive: true });
}

async function writeFiles(
  { programs, goBinaries = {}, texts = {}, links = {}, setuid = [], user }: ApplicationRecipe,
  tree: string,
  progress: Progress,
): Promise<void> {
  const put = (path: string, content: string | Buffer, mode = 0o644): void => {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    writeFileSync(join(tree, path), content, { mode });
  };
  const users = [{ name: "root", id: 0, folders: [] }, ...(user ? [user] : [])];
  put("etc/passwd", users.map(({ name, id }) => `${name}:x:${id}:${id}::/:/bin/sh\n`).join(""));
  put("etc/group", users.map(({ name, id }) => `${name}:x:${id}:\n`).join(""));
  for (const [path, text] of Object.entries(texts)) put(path, text);
  for (const [path, file] of Object.entries(programs)) put(path, read(file), 0o755);
  for (const [path, name] of Object.entries(goBinaries)) {
    const { folder } = await ensureGoBinary(goBinary(name), "amd64", progress);
    put(path, readFileSync(join(folder, name)), 0o755);
  }
  for (const path of setuid) chmodSync(join(tree, path), 0o4755);
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    symlinkSync(target, join(tree, path));
  }
  for (const { id, folders } of users)
    for (const folder of folders) {
      mkdirSync(join(tree, folder), { recursive: true });
      chownSync(join(tree, folder), id, id);
    }
}
