import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder, packageRoot } from "../paths";
import type { Progress } from "../progress";
import { debianSources } from "./debian-sources";
import type { Docker } from "./docker";
import {
  FILES,
  hostRelease,
  type ImageRecipe,
  mmdebstrapArguments,
  PACKAGES,
  PRELOADED_PACKAGES,
  recipeHash,
} from "./recipe";
import { run } from "./run";

const isPreloaded = () => process.env["CROFT_TEST_PRELOADED"] === "1";
/** The cache keeps one image of each. */
const variant = () =>
  `twin${isPreloaded() ? "-preloaded" : ""}${hostRelease(process.env) === "trixie" ? "-trixie" : ""}`;

/**
 * The image for the twin's hosts, built unless this recipe has been built before.
 * @returns its tag in the daemon
 * @throws Error when mmdebstrap fails, with the end of its log
 */
export async function ensureImage(docker: Docker, progress: Progress): Promise<string> {
  const recipe = workstationRecipe();
  const hash = recipeHash(recipe);
  const tag = `croft-${variant()}:${hash}`;
  if ((await docker.try("image", "inspect", "--format", "{{.Id}}", tag)).code === 0) {
    return tag;
  }
  const tar = join(imageCache(), `image-${hash}.tar`);
  mkdirSync(imageCache(), { recursive: true });
  if (!existsSync(tar)) {
    progress(`image: building a host with Debian ${recipe.release} (about a minute)`);
    await buildTar(recipe, tar);
  }
  progress("image: importing it into Docker");
  await docker.run("import", "--change", "ENV container=docker", tar, tag);
  await removeOthers(docker, hash);
  return tag;
}

/**
 * Removes images of other recipes. Docker refuses to remove one that hosts still use; a later build
 * removes it then.
 */
async function removeOthers(docker: Docker, hash: string): Promise<void> {
  const tags = await docker.run(
    "image",
    "ls",
    "--format",
    "{{.Repository}}:{{.Tag}}",
    `croft-${variant()}`,
  );
  for (const tag of tags.split("\n").filter((tag) => tag !== "" && !tag.endsWith(`:${hash}`))) {
    await docker.try("image", "rm", tag);
  }
  for (const name of readdirSync(imageCache()).filter((name) => !name.includes(hash))) {
    rmSync(join(imageCache(), name), { force: true });
  }
}

function imageCache(): string {
  return join(cacheFolder(), variant());
}

async function buildTar(recipe: ImageRecipe, tar: string): Promise<void> {
  // Written under another name and then renamed, so that a file with the final name is always
  // complete.
  const half = `${tar}.${process.pid}.tar`;
  try {
    const args = mmdebstrapArguments(recipe, imageFolder(), half);
    await run("mmdebstrap", args, { input: recipe.sources, timeoutSeconds: 900 });
    renameSync(half, tar);
  } finally {
    rmSync(half, { force: true });
  }
}

function imageFolder(): string {
  return join(packageRoot(), "lab", "twin", "image");
}

/**
 * The recipe with this workstation's Debian mirror, so that the build works wherever the
 * workstation's own apt does.
 */
function workstationRecipe(): ImageRecipe {
  const release = hostRelease(process.env);
  return {
    release,
    packages: isPreloaded() ? [...PACKAGES, ...PRELOADED_PACKAGES] : PACKAGES,
    sources: debianSources(release),
    files: FILES.map(({ source }) => readFileSync(join(imageFolder(), source), "utf8")),
  };
}
