/** A pod reads its ConfigMaps and Secrets when it starts, and Kubernetes does not restart it when they change. */
import { isDeepStrictEqual } from "node:util";
import { without } from "../../kubernetes/live/api/fields";
import type { Released } from "../kinds/release-objects/manifest";
import { leavesOf } from "../upgrade/versions";
import { type ObjectChange, objectKey } from "./changes";
import { isController } from "./containers";
import { at, podSpecOf, secretDataOf } from "./objects";
import type { GeneratedKeys } from "./rendering";

/** The fields by which a pod refers to an object of each kind. */
const references: Readonly<Record<string, RegExp>> = {
  ConfigMap: /\.configMap(Ref|KeyRef)?\.name$/,
  Secret: /\.secret(Ref|KeyRef)?\.(name|secretName)$/,
};

export const isConfiguration = (kind: string): boolean => Object.hasOwn(references, kind);

/** @param kind "ConfigMap" or "Secret" */
export const refersTo = (podSpec: unknown, kind: string, name: unknown): boolean =>
  Object.entries(leavesOf(podSpec, "")).some(
    ([field, value]) => references[kind]!.test(field) && value === name,
  );

/**
 * The workloads whose configuration changes, and whose pods Helm would leave running.
 * @param objects of the next revision
 */
export function staleWorkloads(
  changes: readonly ObjectChange[],
  objects: readonly Released[],
  generated: GeneratedKeys,
  namespace: string,
): Released[] {
  const contentOf = (object: Released | undefined) =>
    object?.kind === "Secret"
      ? without(secretDataOf(object), ...(generated[object.metadata.name] ?? []))
      : { ...(object?.["data"] ?? {}), ...(object?.["binaryData"] ?? {}) };
  const changed = changes.flatMap(({ old, next }) => {
    const object = (next ?? old)!;
    return isConfiguration(object.kind) && !isDeepStrictEqual(contentOf(old), contentOf(next))
      ? [object]
      : [];
  });
  const withNewPods = changes.flatMap(({ old, next }) =>
    next && !isDeepStrictEqual(at(old, "spec.template"), at(next, "spec.template"))
      ? objectKey(next, namespace)
      : [],
  );
  const namespaceOf = ({ metadata }: Released) => metadata.namespace || namespace;
  return objects.filter(
    (workload) =>
      isController(workload) &&
      replacesAllPods(workload) &&
      !withNewPods.includes(objectKey(workload, namespace)) &&
      changed.some(
        (object) =>
          namespaceOf(object) === namespaceOf(workload) &&
          refersTo(podSpecOf(workload), object.kind, object.metadata.name),
      ),
  );
}

/** With these strategies, the chart leaves restarts to its user. */
const replacesAllPods = (workload: Released) =>
  at(workload, "spec.updateStrategy.type") !== "OnDelete" &&
  !at(workload, "spec.updateStrategy.rollingUpdate.partition");
