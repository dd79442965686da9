import { posix } from "node:path";
import { probeCommandOf } from "../inventory/foreign-fields";
import { architectures } from "../inventory/schema/host";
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
  readonly config?: {
    readonly Volumes?: Readonly<Record<string, unknown>> | null;
    readonly Healthcheck?: { readonly Test?: readonly string[] } | null;
  };
}

/**
 * Reads an image's index and its configuration for each of Croft's architectures that it has. All get the digest of the index.
 *
 * @param reference a tag, or "sha256:..."
 * @throws Error if it cannot be read, or has none of these architectures
 * @see OCI image specification, "Image Index" and "Image Configuration"
 */
export async function readImage(
  registries: Registries,
  repository: string,
  reference: string,
): Promise<ImageFacts[]> {
  const read = async <Value>(kind: "manifests" | "blobs", name: string) => {
    const { bytes, sha256 } = await registries.content(repository, kind, name);
    return { sha256, value: JSON.parse(bytes.toString()) as Value };
  };
  const configurationOf = async ({ config }: Manifest) =>
    config === undefined ? {} : (await read<Configuration>("blobs", config.digest)).value;

  const { sha256, value: top } = await read<Manifest>("manifests", reference);
  const only = top.manifests === undefined ? await configurationOf(top) : undefined;
  const entries = top.manifests ?? [{ digest: "", platform: only! }];
  const facts: ImageFacts[] = [];
  for (const architecture of architectures) {
    const entry = entries.find(({ platform }) => nameOf(platform) === `linux/${architecture}`);
    if (entry === undefined) continue;
    const { config } =
      only ?? (await configurationOf((await read<Manifest>("manifests", entry.digest)).value));
    const volumes = Object.keys(config?.Volumes ?? {}).map((path) => posix.resolve("/", path));
    const healthcheck = probeCommandOf(config?.Healthcheck?.Test ?? ["NONE"]);
    facts.push({
      architecture,
      sha256,
      volumes: volumes.sort(),
      ...(healthcheck !== "none" && healthcheck.length > 0 && { healthcheck }),
    });
  }
  if (facts.length > 0) return facts;
  // Attestations are listed as "unknown/unknown".
  const others = entries
    .map(({ platform }) => nameOf(platform))
    .filter((it) => !/unknown/.test(it));
  throw new Error(
    others.length === 0
      ? "it is not a container image; check its name"
      : `it is built only for ${[...new Set(others)].join(", ")}; choose an image for ${architectures.join(" or ")}`,
  );
}

const nameOf = ({ os = "unknown", architecture = "unknown" }: Platform = {}) =>
  `${os}/${architecture}`;
