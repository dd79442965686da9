/**
 * Questions about rendered Kubernetes objects. No API server has validated them, so any field may
 * be missing.
 */
import { valueAt } from "#inventory/source";
import { annotationsOf, type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import type { Released } from "../live/manifest";

/** @param path "spec.template.spec" */
export const at = (value: unknown, path: string): unknown => valueAt(value, path.split("."));

export function listAt(value: unknown, path: string): Fields[] {
  const found = at(value, path);
  return Array.isArray(found) ? found.map(fieldsOf) : [];
}

export const nameOf = ({ kind, metadata }: Released) => `${kind} ${metadata.name}`;

export const ofKind = (objects: readonly Released[], kind: string) =>
  objects.filter((object) => object.kind === kind);

/** Others that end in k8s.io, such as the Gateway API's, come from CRDs. */
const builtInGroups =
  `admissionregistration apiextensions apiregistration authentication authorization
  certificates coordination discovery events flowcontrol.apiserver internal.apiserver networking node
  rbac.authorization resource scheduling storage storagemigration`
    .split(/\s+/)
    .map((group) => `${group}.k8s.io/`);

export const isCustomResource = ({ apiVersion }: Released) =>
  /\..*\//.test(apiVersion) && !builtInGroups.some((group) => apiVersion.startsWith(group));

export const isCrd = ({ kind }: Fields) => kind === "CustomResourceDefinition";

/** "pre-install,pre-upgrade"; empty if it is no hook. */
export const hookEventsOf = (object: Released) =>
  String(annotationsOf(object)["helm.sh/hook"] ?? "");

export const isPreUpgradeHook = (object: Released) => hookEventsOf(object).includes("pre-upgrade");

/** Where an object of this kind has its pod's spec; undefined if it has none. */
export function podPathOf(kind: unknown): string | undefined {
  if (kind === "Pod") return "spec";
  if (kind === "CronJob") return "spec.jobTemplate.spec.template.spec";
  return /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Job)$/.test(String(kind))
    ? "spec.template.spec"
    : undefined;
}

export const podSpecOf = (object: Released) => fieldsOf(at(object, podPathOf(object.kind) ?? ""));

/** A pod's `metadata` and `spec`; empty if the object has no pod. */
export function podTemplateOf(object: Released): Fields {
  if (object.kind === "Pod") return object;
  return fieldsOf(at(object, podPathOf(object.kind)?.replace(/\.spec$/, "") ?? ""));
}

export const containerLists = ["initContainers", "containers"] as const;

export const containersOf = (object: Released) =>
  containerLists.flatMap((list) => listAt(podSpecOf(object), list));

export const isDeclaredStopped = (object: Fields) =>
  at(object, "spec.replicas") === 0 || at(object, "spec.suspend") === true;

/** The claims that these objects create, also from the templates of StatefulSets. */
export function createdClaims(objects: readonly Released[]): { name: string; spec: Fields }[] {
  return [
    ...ofKind(objects, "PersistentVolumeClaim").map((object) => ({
      name: object.metadata.name,
      spec: fieldsOf(object["spec"]),
    })),
    ...ofKind(objects, "StatefulSet").flatMap((object) =>
      listAt(object, "spec.volumeClaimTemplates").flatMap((template) =>
        Array.from({ length: Number(at(object, "spec.replicas")) || 1 }, (_, n) => ({
          name: `${String(at(template, "metadata.name"))}-${object.metadata.name}-${n}`,
          spec: fieldsOf(template["spec"]),
        })),
      ),
    ),
  ];
}

/** The names of those, and of the other claims that their workloads mount. */
export function claimsOf(objects: readonly Released[]): { created: string[]; mounted: string[] } {
  const templatesOf = (object: Released) =>
    listAt(object, "spec.volumeClaimTemplates").map((template) => at(template, "metadata.name"));
  const created = createdClaims(objects).map(({ name }) => name);
  const mounted = objects
    .filter(({ kind }) => kind !== "Job" && kind !== "Pod")
    .flatMap((object) =>
      listAt(podSpecOf(object), "volumes").filter(
        ({ name }) => !templatesOf(object).includes(name),
      ),
    )
    .flatMap((volume) => at(volume, "persistentVolumeClaim.claimName") ?? [])
    .map(String);
  return { created, mounted: [...new Set(mounted)].filter((claim) => !created.includes(claim)) };
}

/** A Secret's `data` and `stringData`, all in base64. */
export function secretDataOf(secret: Fields): Record<string, string> {
  const plain = Object.entries(fieldsOf(secret["stringData"])).map(([key, text]) => [
    key,
    Buffer.from(String(text)).toString("base64"),
  ]);
  return { ...fieldsOf(secret["data"]), ...Object.fromEntries(plain) } as Record<string, string>;
}

export const legacyClassAnnotation = "kubernetes.io/ingress.class";

/** Empty if the Ingress names none. */
export const ingressClassOf = (ingress: Fields) =>
  String(
    at(ingress, "spec.ingressClassName") ?? annotationsOf(ingress)[legacyClassAnnotation] ?? "",
  );
