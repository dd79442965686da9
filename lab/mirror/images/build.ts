import { chmodSync, copyFileSync, linkSync, mkdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Architecture } from "#inventory/site";
import type { Progress } from "../../progress";
import { ensureGoBinary, goBinaryKey } from "../../toolchain/go-build";
import { goBinary } from "../../toolchain/go-binaries";
import { sha256OfTexts } from "../../toolchain/hash";
import { stableTar } from "../tar";
import { ensureForeignRootfs, foreignRootfsKey } from "./foreign-rootfs";
import { searchPath, writeLayout } from "./layout";
import type { ImageRecipe } from "./recipes";
import { ensureNetworkRootfs, rootfsArguments } from "./rootfs";

/** Hash of everything an image's bytes depend on; computed without building anything. */
export function imageKey(recipe: ImageRecipe, version: string, architecture: Architecture): string {
  const binaries = Object.keys(recipe.programs).map((n) =>
    goBinaryKey(goBinary(n, version), architecture),
  );
  const tools = architecture === "amd64" ? rootfsArguments("") : [foreignRootfsKey(architecture)];
  const base = recipe.networkTools === true ? tools : [];
  return sha256OfTexts(JSON.stringify(recipe), architecture, ...base, ...binaries);
}

/** Where an image came from, for the lock file. */
export function imageOrigin(recipe: ImageRecipe, version: string): string {
  const origins = Object.keys(recipe.programs).map((name) => goBinary(name, version).origin);
  return `built from ${origins.join(", ")}${recipe.networkTools === true ? " on Debian 12" : ""}`;
}

/**
 * Builds an image's binaries and writes the image as an OCI layout.
 * @param layout folder to write
 */
export async function buildImage(
  recipe: ImageRecipe,
  version: string,
  architecture: Architecture,
  layout: string,
  progress: Progress,
): Promise<void> {
  const work = `${layout}.work`;
  rmSync(work, { recursive: true, force: true });
  const tree = join(work, "tree");
  mkdirSync(tree, { recursive: true });
  for (const [name, place] of Object.entries(recipe.programs)) {
    const { folder } = await ensureGoBinary(goBinary(name, version), architecture, progress);
    const target = join(tree, place);
    mkdirSync(dirname(target), { recursive: true });
    copyFileSync(join(folder, name), target);
    chmodSync(target, 0o755);
  }
  const tars: string[] = [];
  if (recipe.networkTools === true) {
    // writeLayout moves its tar files; a hard link keeps the base in the cache without a copy.
    const base = join(work, "base.tar");
    if (architecture === "amd64") linkSync(await ensureNetworkRootfs(progress), base);
    else linkSync(await ensureForeignRootfs(architecture, progress), base);
    tars.push(base);
  }
  const tar = join(work, "programs.tar");
  await stableTar(tree, tar);
  await writeLayout(layout, [...tars, tar], { architecture, env: [searchPath], ...recipe.start });
  rmSync(work, { recursive: true });
}
