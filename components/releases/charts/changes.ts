/**
 * How two revisions of a chart differ. Only names and paths are quoted, since any value may be a
 * secret.
 */
import { isDeepStrictEqual } from "node:util";
import { isMapping } from "#inventory/is-mapping";
import { differingFields } from "../../kubernetes/live/api/differences";
import { annotationsOf, type Fields } from "../../kubernetes/live/api/fields";
import type { Released } from "../live/manifest";
import type { GeneratedKeys } from "./rendering";
import { isLasting } from "./containers";
import { at, claimsOf, containersOf, isCrd, nameOf, secretDataOf } from "./objects";
import { majorOf } from "../upgrade/postgres/layout";
import { unconvertedWarning } from "../upgrade/postgres/plan";

/** It has no `old` if the object is added, and no `next` if it is removed. */
export interface ObjectChange {
  readonly old?: Released | undefined;
  readonly next?: Released | undefined;
}

/** @param namespace of an object that names none */
const objectKey = (object: Released, namespace: string) =>
  `${object.metadata.namespace || namespace} ${nameOf(object)}`;

export function objectChanges(
  olds: readonly Released[],
  news: readonly Released[],
  namespace: string,
): ObjectChange[] {
  const keyed = (all: readonly Released[]) =>
    new Map(all.map((object) => [objectKey(object, namespace), object]));
  const [before, after] = [keyed(olds), keyed(news)];
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((key) => ({ old: before.get(key), next: after.get(key) }))
    .filter(({ old, next }) => !isDeepStrictEqual(old, next));
}

const isKept = (object: Released) => annotationsOf(object)["helm.sh/resource-policy"] === "keep";

const maxPaths = 4;

/**
 * A new version of a chart changes a label on all its objects, so those with nothing else are only
 * counted.
 */
export function describeObjectChanges(changes: readonly ObjectChange[]): string[] {
  const lines = changes.flatMap(({ old, next }) => {
    if (old === undefined) return `+ ${nameOf(next!)}`;
    if (next === undefined)
      return `- ${nameOf(old)}${isKept(old) ? " leaves the release, and is kept" : ""}`;
    const paths = Object.keys(differingFields(old, next, "")).filter(
      (path) =>
        !/^metadata\.labels(\.chart|\["(helm\.sh\/chart|app\.kubernetes\.io\/version)"\])$/.test(
          path,
        ),
    );
    const more = paths.length > maxPaths ? ` and ${paths.length - maxPaths} more` : "";
    const byWeight = paths.sort(
      (left, right) => Number(left.includes("metadata.")) - Number(right.includes("metadata.")),
    );
    return paths.length === 0
      ? []
      : `~ ${nameOf(next)}: ${byWeight.slice(0, maxPaths).join(", ")}${more}`;
  });
  const rest = changes.length - lines.length;
  return [...lines, ...(rest > 0 ? [`~ only the version labels of ${rest} more`] : [])];
}

/** What the change does to the release's data. */
export function dataWarnings(
  changes: readonly ObjectChange[],
  olds: readonly Released[],
  generated: GeneratedKeys,
): string[] {
  const deleted = changes.flatMap(({ old, next }) =>
    next === undefined && !isKept(old!) ? old! : [],
  );
  const hasClaims = Object.values(claimsOf(olds)).flat().length > 0;
  const claims = deleted
    .filter(({ kind }) => kind === "PersistentVolumeClaim")
    .map(({ metadata }) => metadata.name);
  const replaced = changes.flatMap(({ old, next }) => {
    if (!hasClaims || old?.kind !== "Secret" || next === undefined) return [];
    const [was, is] = [secretDataOf(old), secretDataOf(next)];
    return (generated[old.metadata.name] ?? [])
      .filter((key) => key in was && was[key] !== is[key])
      .map((key) => `${key} of ${nameOf(old)}`);
  });
  return [
    ...claims.map(
      (name) =>
        `the claim ${name} will be deleted. With Croft's StorageClass, its data stay until \`volumes.erase\` names it, and a claim of the same name gets them back.`,
    ),
    ...deleted
      .filter(isCrd)
      .map(
        (object) =>
          `${nameOf(object)} is one of the chart's templates, so Helm will delete it with all objects of its kind.`,
      ),
    ...replaced.map(
      (what) =>
        `the chart will generate a new ${what}, which its data may not accept. To keep the present one, set it in \`values\` from a \`given\` secret.`,
    ),
  ];
}

/** The names of the workloads that lose pods. */
export function replacedWorkloads(changes: readonly ObjectChange[]): string[] {
  const templateOf = (workload: Released) => at(workload, "spec.template") ?? workload["spec"];
  const losesPods = (old: Released, next: Released | undefined) =>
    next === undefined
      ? !isKept(old)
      : !isDeepStrictEqual(templateOf(old), templateOf(next)) ||
        Number(at(next, "spec.replicas")) < Number(at(old, "spec.replicas") ?? Infinity);
  return changes.flatMap(({ old, next }) =>
    old && isLasting(old) && losesPods(old, next) ? old.metadata.name : [],
  );
}

export function changesImages(changes: readonly ObjectChange[]): boolean {
  const imagesOf = (object: Released) => containersOf(object).map(({ image }) => image);
  return changes.some(
    ({ old, next }) =>
      old && next && imagesOf(old).some((image) => !imagesOf(next).includes(image)),
  );
}

/** One for each server of PostgreSQL whose major version changes. A client has no claim. */
export function postgresWarnings(changes: readonly ObjectChange[]): string[] {
  const majorIn = (object: Released) =>
    containersOf(object)
      .map(({ image }) => majorOf(String(image)))
      .findLast(Boolean);
  return changes.flatMap(({ old, next }) => {
    const [from, to] = [old && majorIn(old), next && majorIn(next)];
    return from && to && from !== to && /Claim|hostPath/.test(JSON.stringify(old))
      ? unconvertedWarning(nameOf(next!), from, to)
      : [];
  });
}

/** @see RFC 7386 */
export function mergePatch(old: Fields, next: Fields): Fields {
  const entries = Object.keys({ ...old, ...next }).flatMap((key) => {
    const [was, is] = [old[key], next[key]];
    if (isDeepStrictEqual(was, is)) return [];
    return [[key, isMapping(was) && isMapping(is) ? mergePatch(was, is) : (is ?? null)] as const];
  });
  return Object.fromEntries(entries);
}
