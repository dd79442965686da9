import { coerce, compare } from "semver";
import { sha256 } from "#provider/text";
import {
  annotationsOf,
  type Fields,
  fieldsOf,
  without,
} from "#components/kubernetes/live/api/fields";
import { at, listAt } from "../../charts/objects";
import type { ChartMetadata } from "../../upgrade/versions";
import type { ReleaseCrdsInputs } from "./resource";

export const stampAnnotation = "croft.internal/crd";

/** What Croft notes on a CRD. With it, a comparison needs neither the chart nor a rendering. */
export interface Stamp {
  readonly release: string;
  /** The digest of the definition that was last considered. */
  readonly declared: string;
  /** The `specDigest` that the CRD had afterwards. */
  readonly live: string;
  /** Where its spec is from. @default absent: that is unknown */
  readonly chart?: ChartMetadata | undefined;
}

export const stampOf = (crd: Fields) =>
  JSON.parse(String(annotationsOf(crd)[stampAnnotation] ?? "{}")) as Partial<Stamp>;

/** Operators write their own certificate into `conversion`. */
export const specDigest = (crd: Fields) =>
  sha256(JSON.stringify(without(fieldsOf(crd["spec"]), "conversion"))).slice(0, 12);

/**
 * The release that has it as a template, or another one that has applied it first and still
 * declares it.
 */
export function otherOwner(live: Fields, { sharedWith }: ReleaseCrdsInputs): string | undefined {
  const byHelm = annotationsOf(live)["meta.helm.sh/release-name"] as string | undefined;
  return (
    byHelm ??
    sharedWith[String(at(live, "metadata.name"))]?.find((name) => name === stampOf(live).release)
  );
}

/** The value of `definitions` for a CRD as the cluster has it. */
export function stateOf(name: string, live: Fields | undefined, inputs: ReleaseCrdsInputs): string {
  if (live === undefined) return "missing";
  if (otherOwner(live, inputs) !== undefined) return inputs.definitions[name]!;
  const stamp = stampOf(live);
  if (stamp.release !== inputs.release) return "not compared yet";
  return stamp.live === specDigest(live) ? stamp.declared! : "edited";
}

/** Its versions and the fields of their schemas: "v1", "v1.spec", "v1.spec.size". */
function partsOf(crd: Fields): string[] {
  const below = (schema: unknown, path: string): string[] => {
    const { properties, items, additionalProperties } = fieldsOf(schema);
    const inner = items ?? additionalProperties;
    return [
      ...(inner ? below(inner, path) : [path]),
      ...Object.entries(fieldsOf(properties)).flatMap(([key, schema]) =>
        below(schema, `${path}.${key}`),
      ),
    ];
  };
  return listAt(crd, "spec.versions").flatMap((version) =>
    below(at(version, "schema.openAPIV3Schema"), String(version["name"])),
  );
}

/** Helm also accepts versions like "v1.2" and "2024.01.5". */
const semantic = (version: string) =>
  coerce(version, { loose: true, includePrerelease: true }) ?? "0.0.0";

/** The chart that a CRD's spec is from; undefined if somebody else has written it. */
export const originOf = (live: Fields) =>
  stampOf(live).live === specDigest(live) ? stampOf(live).chart : undefined;

/**
 * Why a CRD stays as it is; undefined if the chart's definition replaces it. The API server drops
 * the fields that a CRD lacks from every object that it writes, so only a newer version of the same
 * chart may remove any.
 */
export function reasonToKeep(
  live: Fields,
  wanted: Fields,
  { chart }: ReleaseCrdsInputs,
): string | undefined {
  const origin = originOf(live);
  const order =
    origin?.name === chart.name ? compare(semantic(chart.version), semantic(origin.version)) : 0;
  if (order < 0) return `it is from the newer version ${origin!.version} of the chart`;
  const parts = new Set(partsOf(wanted));
  const lost = order > 0 ? undefined : partsOf(live).find((part) => !parts.has(part));
  return (
    lost &&
    `it has ${lost}, which the release's definition lacks. If that one is newer, apply it with \`kubectl replace\``
  );
}
