import { parseImage } from "#inventory/image-reference";
import { isMapping } from "#inventory/is-mapping";
import { sortedEntries } from "#inventory/sorted-entries";
import { fieldsOf } from "../../kubernetes/live/api/fields";
import type { Values } from "../render/values";

/**
 * What a release runs. A release from images has the image of each container, with its digest. A
 * chart has "chart.version", and those of its values that name an image, such as
 * "values.image.tag". No container has a dot in its name.
 */
export type Versions = Readonly<Record<string, string>>;

export const chartVersionKey = "chart.version";

/** The chart of releases from images. */
export const ownChartName = "programs";

/** From a Chart.yaml. */
export interface ChartMetadata {
  readonly name: string;
  readonly version: string;
}

/**
 * Charts follow no standard here. These are the names of `helm create`, and of the common library
 * charts.
 */
const imageValue =
  /(image|image\.(registry|repository|name|tag|digest|sha|version)|image_?tag|\.images\.\w+\.tag)$/i;

/**
 * The same rule serves a declaration and Helm's record of it, so that both are equal after an
 * upgrade.
 */
export function versionsOf({ name, version }: ChartMetadata, values: Values = {}): Versions {
  if (name === ownChartName) return imagesOf(values);
  const images = sortedEntries(leavesOf(values, "values")).filter(
    ([path, value]) => imageValue.test(path) && typeof value !== "boolean",
  );
  return Object.fromEntries([
    [chartVersionKey, version],
    ...images.map(([path, value]) => [path, String(value)] as const),
  ]);
}

/** The versions in the values of charts/programs. */
export const imagesOf = (values: Values): Versions =>
  Object.fromEntries(
    containersIn(values).map(({ name, fields }) => [name, String(fields["image"])]),
  );

/** The pods in the values of charts/programs, with those that run on a schedule. */
export const podsIn = (values: Values): Values => ({
  ...fieldsOf(values["pods"]),
  ...fieldsOf(values["jobs"]),
});

/** The containers in the values of charts/programs. */
export function containersIn(values: Values): { name: string; pod: string; fields: Values }[] {
  return sortedEntries(podsIn(values)).flatMap(([pod, its]) =>
    sortedEntries(fieldsOf(fieldsOf(its)["programs"])).map(([name, fields]) => ({
      name,
      pod,
      fields: fieldsOf(fields),
    })),
  );
}

/**
 * The scalars in plain data, by path. Nulls and empty collections are left out, since Helm's plugin
 * drops some of them.
 */
export function leavesOf(value: unknown, path: string): Record<string, unknown> {
  if (value === null || value === undefined) return {};
  if (!Array.isArray(value) && !isMapping(value)) return { [path]: value };
  const inner = Object.entries(value).map(([key, inner]) => leavesOf(inner, `${path}.${key}`));
  return Object.assign({}, ...inner) as Record<string, unknown>;
}

/** The keys at which two flat records differ, in order. */
export function differingKeys(left: Readonly<Values>, right: Readonly<Values>): string[] {
  return Object.keys({ ...left, ...right })
    .filter((key) => left[key] !== right[key])
    .sort();
}

export const sameVersions = (left: Versions, right: Versions) =>
  differingKeys(left, right).length === 0;

/**
 * "db 11.8 -> 12.1" for each version that differs. A container that only one side has is left out.
 */
export function describeVersions(from: Versions, to: Versions): string[] {
  return differingKeys(from, to).flatMap((key) => {
    const [old, next] = [from[key], to[key]];
    if (key.includes("."))
      return `${key === chartVersionKey ? "chart" : key} ${old ?? "unset"} -> ${next ?? "unset"}`;
    return old === undefined || next === undefined ? [] : `${key} ${describeImages(old, next)}`;
  });
}

/** With as little of each reference as tells them apart. */
export function describeImages(old: string, next: string): string {
  const [from, to] = [parseImage(old), parseImage(next)];
  // Somebody may have given Helm any text.
  if (from === undefined || to === undefined) return `${old} -> ${next}`;
  const shown = ({ repository, tag, sha256 = "" }: typeof from) => {
    if (from.repository !== to.repository) return `${repository}:${tag}`;
    return from.tag === to.tag ? `${tag}@${sha256.slice(0, 8)}` : tag;
  };
  return `${shown(from)} -> ${shown(to)}`;
}
