import { copyFileSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Architecture } from "../../inventory/site";
import { cacheFolder, packageRoot } from "../paths";
import type { Progress } from "../progress";
import { cacheEntry } from "../toolchain/cache-entry";
import { withFileLock } from "../toolchain/file-lock";
import { sha256OfTexts } from "../toolchain/hash";
import { debianSources } from "../twin/debian-sources";
import { run } from "../twin/run";
import { makeForeignImage } from "./foreign-image";
import { type MachineRelease, rootArguments, unpackedArguments } from "./recipe";

/** Enough for the operating system alone. A machine grows it to the size of its own disk. */
const SIZE = "1500M";

/**
 * The image of a machine that has never booted: `disk.img`, `vmlinuz` and `initrd`. Built once per
 * recipe, and cached.
 * @returns the folder with these files, which belongs to the cache and must stay as it is
 */
export async function ensureMachineImage(
  architecture: Architecture,
  release: MachineRelease,
  progress: Progress,
): Promise<string> {
  const sources = debianSources(release);
  const recipe = architecture === "amd64" ? nativeRecipe(release) : foreignRecipe(architecture);
  const key = sha256OfTexts(sources, ...recipe);
  // A lock of its own: other labs need not wait for this.
  const { folder } = await withFileLock(join(cacheFolder(), "machine.lock"), () =>
    cacheEntry(`machine-${release}-${architecture}`, key, async (fresh) => {
      const minutes = architecture === "amd64" ? "a few" : "about twenty";
      progress(
        `machine: building a disk image with Debian ${release} for ${architecture} (${minutes} minutes)`,
      );
      if (architecture === "amd64") await makeImage(fresh, release, sources);
      else await makeForeignImage(fresh, architecture, sources);
    }),
  );
  return folder;
}

const nativeRecipe = (release: MachineRelease) => [SIZE, ...rootArguments("root", release)];

const foreignRecipe = (architecture: Architecture) => [
  ...unpackedArguments("root", architecture),
  ...["init.sh", "configure.sh"].map((name) =>
    readFileSync(join(packageRoot(), "lab", "machine", name), "utf8"),
  ),
];

async function makeImage(folder: string, release: MachineRelease, sources: string): Promise<void> {
  const root = join(folder, "root");
  mkdirSync(root);
  await run("mmdebstrap", rootArguments(root, release), { input: sources, timeoutSeconds: 1800 });
  // Debian's links to the newest kernel.
  copyFileSync(join(root, "vmlinuz"), join(folder, "vmlinuz"));
  copyFileSync(join(root, "initrd.img"), join(folder, "initrd"));
  const disk = join(folder, "disk.img");
  await run("mke2fs", ["-q", "-t", "ext4", "-d", root, disk, SIZE], { timeoutSeconds: 600 });
  rmSync(root, { recursive: true });
}
