/**
 * A pod reads its ConfigMaps and Secrets when it starts, and Kubernetes does not restart it when
 * they change.
 */
import { isDeepStrictEqual } from "node:util";
import { without } from "../../kubernetes/live/api/fields";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { type Released, releasedObjects } from "../live/manifest";
import { ownSecretOf } from "../secrets/secrets";
import { leavesOf } from "../upgrade/versions";
import type { ObjectChange } from "./changes";
import { isController } from "./containers";
import { at, nameOf, podSpecOf, secretDataOf } from "./objects";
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

/** Whether a workload uses a ConfigMap or Secret. @param namespace of an object that names none */
function uses(workload: Released, object: Released, namespace: string): boolean {
  const namespaceOf = ({ metadata }: Released) => metadata.namespace || namespace;
  return (
    namespaceOf(object) === namespaceOf(workload) &&
    refersTo(podSpecOf(workload), object.kind, object.metadata.name)
  );
}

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
  const withNewPods = withNewTemplate(changes);
  return objects.filter(
    (workload) =>
      (isController(workload) || workload.kind === "Job") &&
      replacesAllPods(workload) &&
      !withNewPods.includes(workload) &&
      changed.some((object) => uses(workload, object, namespace)),
  );
}

/** Of the next revision. */
export const withNewTemplate = (changes: readonly ObjectChange[]): Released[] =>
  changes.flatMap(({ old, next }) =>
    next && !isDeepStrictEqual(at(old, "spec.template"), at(next, "spec.template")) ? next : [],
  );

/** The workloads that restart when the Secret `RELEASE-secrets` changes. */
export function usersOfOwnSecret({ manifest, name, namespace }: StoredRelease): Released[] {
  const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: ownSecretOf(name) } };
  return releasedObjects(manifest, name, namespace).filter(
    (workload) =>
      isController(workload) && replacesAllPods(workload) && uses(workload, secret, namespace),
  );
}

export const describeRestart = (workload: Released) =>
  `${nameOf(workload)} restarts for its new configuration`;

/** With these strategies, the chart leaves restarts to its user. */
export const replacesAllPods = (workload: object) =>
  at(workload, "spec.updateStrategy.type") !== "OnDelete" &&
  !at(workload, "spec.updateStrategy.rollingUpdate.partition");
