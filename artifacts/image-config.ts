import { posix } from "node:path";
import { probeCommandOf } from "../inventory/compose-names";
import { architectures } from "../inventory/schema/host";
import type { Architecture } from "../inventory/site";
import type { LockRow } from "./lock";
import type { Registries } from "./registry";

/** What the lock file records of an image for one architecture. */
export type ImageFacts = Pick<LockRow, "architecture" | "sha256" | "volumes" | "healthcheck">;

interface Platform {
  readonly os?: string;
  readonly architecture?: string;
}

/** An index has `manifests`, and the manifest of one image has `config`. */
interface Manifest {
  readonly manifests?: readonly { readonly digest: string; readonly platform?: Platform }[];
  readonly config?: { readonly digest: string };
}

interface Configuration extends Platform {
  readonly created?: string;
  readonly config?: {
    readonly Volumes?: Readonly<Record<string, unknown>> | null;
    readonly Healthcheck?: { readonly Test?: readonly string[] } | null;
  };
}

/**
 * One entry for each of Croft's architectures that an image has. All get the digest of the index.
 *
 * @param reference a tag, or "sha256:..."
 * @param wanted those whose configuration is read, since Docker Hub counts each as a pull. If the
 * image has none of them, its
 *   first is read, because rows without any configuration say nothing about the architectures.
 * @throws Error if it cannot be read, or has none of Croft's architectures
 */
export async function readImage(
  registries: Registries,
  repository: string,
  reference: string,
  wanted: readonly Architecture[],
): Promise<ImageFacts[]> {
  const { sha256, builds } = await readIndex(registries, repository, reference);
  const matching = builds.filter(({ architecture }) => wanted.includes(architecture));
  const toRead = matching.length > 0 ? matching : builds.slice(0, 1);
  const facts: ImageFacts[] = [];
  for (const build of builds)
    facts.push({
      architecture: build.architecture,
      sha256,
      ...(toRead.includes(build) && factsIn(await build.configuration())),
    });
  return facts;
}

/**
 * When an image was built; undefined if it does not say. The parameters are those of `readImage`.
 */
export async function readCreated(
  registries: Registries,
  repository: string,
  reference: string,
  wanted: readonly Architecture[],
): Promise<Date | undefined> {
  const { builds } = await readIndex(registries, repository, reference);
  const build = builds.find(({ architecture }) => wanted.includes(architecture)) ?? builds[0]!;
  const created = new Date((await build.configuration()).created ?? 0);
  // Reproducible builds have a fixed date from before there were images, such as 1970 or 1980.
  return created.getUTCFullYear() >= 2013 ? created : undefined;
}

function factsIn({ config }: Configuration): Pick<ImageFacts, "volumes" | "healthcheck"> {
  const volumes = Object.keys(config?.Volumes ?? {}).map((path) => posix.resolve("/", path));
  const healthcheck = probeCommandOf(config?.Healthcheck?.Test ?? ["NONE"]);
  return {
    volumes: volumes.sort(),
    ...(healthcheck !== "none" && healthcheck.length > 0 && { healthcheck }),
  };
}

/** @see OCI image specification, "Image Index" and "Image Configuration" */
async function readIndex(registries: Registries, repository: string, reference: string) {
  const read = async <Value>(kind: "manifests" | "blobs", name: string) => {
    const { bytes, sha256 } = await registries.content(repository, kind, name);
    return { sha256, value: JSON.parse(bytes.toString()) as Value };
  };
  const configurationOf = async ({ config }: Manifest) =>
    config === undefined ? {} : (await read<Configuration>("blobs", config.digest)).value;

  const { sha256, value: top } = await read<Manifest>("manifests", reference);
  const only = top.manifests === undefined ? await configurationOf(top) : undefined;
  const entries = top.manifests ?? [{ digest: "", platform: only! }];
  const builds = architectures.flatMap((architecture) => {
    const entry = entries.find(({ platform }) => nameOf(platform) === `linux/${architecture}`);
    if (entry === undefined) return [];
    const configuration = async (): Promise<Configuration> =>
      only ?? configurationOf((await read<Manifest>("manifests", entry.digest)).value);
    return [{ architecture, configuration }];
  });
  if (builds.length > 0) return { sha256, builds };
  // Attestations are listed as "unknown/unknown".
  const others = entries
    .map(({ platform }) => nameOf(platform))
    .filter((platformName) => !/unknown/.test(platformName));
  throw new Error(
    others.length === 0
      ? "it is not a container image; check its name"
      : `it is built only for ${[...new Set(others)].join(", ")}; choose an image for ${architectures.join(" or ")}`,
  );
}

const nameOf = ({ os = "unknown", architecture = "unknown" }: Platform = {}) =>
  `${os}/${architecture}`;
