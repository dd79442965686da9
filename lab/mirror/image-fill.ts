import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { ArtifactRow } from "../../artifacts/catalogue";
import type { LockRow } from "../../artifacts/lock";
import { mirrorImage } from "../../artifacts/resolve";
import type { Upstream } from "../../artifacts/upstream";
import type { Architecture } from "../../inventory/site";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { applicationKey, applicationOrigin, buildApplication } from "./images/applications/build";
import { applicationRecipe } from "./images/applications/recipes";
import { buildImage, imageKey, imageOrigin } from "./images/build";
import { buildCephImage, cephRecipe } from "./images/ceph";
import { imageRecipes } from "./images/recipes";
import { buildTraefikImage, traefikFromSource, traefikRecipe } from "./images/traefik";
import { storedDigest, type RegistryWriter } from "./registry";

/** What is recorded about an image: what it was made from, and its line in the lock file. */
interface ImageNote {
  readonly key: string;
  readonly row: LockRow;
}

/** How to make an image locally. */
interface Plan {
  readonly key: string;
  readonly origin: string;
  /** Passes an OCI layout to `use`, which may only read it until it returns. */
  withLayout(use: (layout: string) => Promise<void>): Promise<void>;
}

function planImage(row: ArtifactRow, progress: Progress): Plan | undefined {
  if (row.name === "ceph") {
    const { hash, release } = cephRecipe(row.version);
    return {
      key: hash,
      origin: `built from the packages of Debian ${release}`,
      async withLayout(use) {
        const { version, layout } = await buildCephImage(row.version, progress);
        // Croft compares the daemons' version with the inventory's, so the image must contain what
        // its tag says.
        if (version !== row.version)
          throw new Error(
            `${row.source} could not be copied, and the lab can build only Ceph ${version}; try again, or write ${version} as storage.version`,
          );
        await use(layout);
      },
    };
  }
  const layout = join(cacheFolder(), "mirror", "making");
  if (row.name === "traefik" && row.architecture === "amd64")
    return {
      ...traefikRecipe,
      async withLayout(use) {
        await buildTraefikImage(layout, progress);
        await use(layout);
        rmSync(layout, { recursive: true });
      },
    };
  const application = applicationRecipe(row.source);
  if (application !== undefined)
    return {
      key: applicationKey(application),
      origin: applicationOrigin(application),
      async withLayout(use) {
        await buildApplication(application, layout, progress);
        await use(layout);
        rmSync(layout, { recursive: true });
      },
    };
  const recipe = row.name === "traefik" ? traefikFromSource : imageRecipes[row.name];
  if (recipe === undefined) return undefined;
  return {
    key: imageKey(recipe, row.version, row.architecture),
    origin: imageOrigin(recipe, row.version),
    async withLayout(use) {
      await buildImage(recipe, row.version, row.architecture, layout, progress);
      await use(layout);
      rmSync(layout, { recursive: true });
    },
  };
}

/**
 * An image's name in the mirror. A foreign architecture gets its own tag: a multi-arch index under
 * one tag would change the digest that the lab's hosts have. Nodes pull the cluster's own images by
 * digest, so only other pods need this name.
 * @param image ends in a tag
 */
export const taggedFor = (image: string, architecture: Architecture): string =>
  architecture === "amd64" ? image : `${image}-${architecture}`;

/**
 * Puts one image into the registry's storage unless it is there.
 *
 * @param writer opened when first needed, so that a full mirror starts no registry
 * @returns its line in the lock file
 */
export async function fillImage(
  row: ArtifactRow,
  upstream: Upstream,
  writer: () => Promise<RegistryWriter>,
  progress: Progress,
): Promise<LockRow> {
  const { name, version, architecture } = row;
  const image = taggedFor(mirrorImage(row), architecture);
  const note = join(cacheFolder(), "mirror", "notes", `${name}-${version}-${architecture}.json`);
  const known = existsSync(note)
    ? (JSON.parse(readFileSync(note, "utf8")) as ImageNote)
    : undefined;
  const stored = known !== undefined && storedDigest(image) === `sha256:${known.row.sha256}`;
  const plan = planImage(row, progress);
  if (stored && (known.key === row.source || known.key === plan?.key)) return known.row;
  const remember = (key: string, source: string): LockRow => {
    const digest = storedDigest(image);
    if (digest === undefined) throw new Error(`the registry does not have ${image}`);
    const locked = { name, version, architecture, source, sha256: digest.slice("sha256:".length) };
    mkdirSync(dirname(note), { recursive: true });
    writeFileSync(note, JSON.stringify({ key, row: locked } satisfies ImageNote));
    return locked;
  };

  if (await upstream.answers(`https://${row.source.split("/")[0]}/`)) {
    try {
      progress(`copying ${row.source}`);
      await (await writer()).copy(row.source, image, architecture);
      return remember(row.source, row.source);
    } catch (error) {
      if (plan === undefined) throw error;
      progress(`${(error as Error).message}; building ${name} instead`);
    }
  }
  if (plan === undefined)
    throw new Error(
      `the registry of ${row.source} does not answer, and the lab cannot build that image; connect to the internet, or remove its release`,
    );
  progress(`building image ${image}`);
  await plan.withLayout(async (layout) => (await writer()).push(layout, image));
  return remember(plan.key, plan.origin);
}
