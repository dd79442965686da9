import { linkSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Progress } from "../../progress";
import { type CondaPackage, unpackCondaPackage } from "../../toolchain/conda-forge";
import { sha256OfTexts } from "../../toolchain/hash";
import { stableTar } from "../tar";
import { searchPath, writeLayout } from "./layout";
import type { ImageRecipe } from "./recipes";
import { ensureNetworkRootfs, rootfsArguments } from "./rootfs";

/**
 * conda-forge does not build every patch release, so this may be an earlier one than the image's
 * tag says.
 */
export const traefikPackage: CondaPackage = {
  name: "traefik",
  version: "3.7.1",
  build: "h1266ff2_0",
  sha256: "3b807f754028a8c3df7e3f3abc88c441b33dc6d85601ec14faaca91b106a448a",
};

export const traefikRecipe = {
  key: sha256OfTexts(traefikPackage.sha256, ...rootfsArguments("")),
  origin: `made of conda-forge's traefik ${traefikPackage.version} on Debian 12`,
};

/** conda-forge has no build for arm64, so that one comes from the Go module. */
export const traefikFromSource: ImageRecipe = {
  programs: { traefik: "usr/local/bin/traefik" },
  start: { entrypoint: ["/usr/local/bin/traefik"] },
};

/**
 * A substitute for Docker Hub's image, with the same command line.
 * @param layout folder to write
 */
export async function buildTraefikImage(layout: string, progress: Progress): Promise<void> {
  progress(`fetching traefik ${traefikPackage.version} from conda-forge`);
  const work = `${layout}.work`;
  const [tree, base, tar] = [join(work, "tree"), join(work, "base.tar"), join(work, "traefik.tar")];
  rmSync(work, { recursive: true, force: true });
  await unpackCondaPackage(traefikPackage, join(tree, "usr", "local"));
  await stableTar(tree, tar);
  // The binary needs glibc's dynamic loader. Every node has this layer already, from kube-proxy's
  // image.
  linkSync(await ensureNetworkRootfs(progress), base);
  await writeLayout(layout, [base, tar], {
    architecture: "amd64",
    env: [searchPath],
    entrypoint: ["/usr/local/bin/traefik"],
  });
  rmSync(work, { recursive: true });
}
