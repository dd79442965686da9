/** Helm fails on an object whose kind the cluster does not know. */
import type { Site } from "#inventory/site";
import type { Released } from "../live/manifest";
import type { Release } from "../schema";
import { at, isCustomResource, listAt, nameOf } from "./objects";

/** What a run defines before a chart's objects are created, as "GROUP/VERSION/KIND". */
export type DefinedKinds = readonly string[] | "unknown";

/** Whether an object gives an operator or a job the right to create CRDs. */
export function allowsDefinitions(object: Released): boolean {
  if (object.kind === "ClusterRoleBinding") return at(object, "roleRef.name") === "cluster-admin";
  const covers = (list: unknown, wanted: string) =>
    Array.isArray(list) && (list.includes(wanted) || list.includes("*"));
  return (
    object.kind === "ClusterRole" &&
    listAt(object, "rules").some(
      ({ apiGroups, resources, verbs }) =>
        covers(apiGroups, "apiextensions.k8s.io") &&
        covers(resources, "customresourcedefinitions") &&
        covers(verbs, "create"),
    )
  );
}

export function definedKinds(site: Site, { after = [], rendering }: Release): DefinedKinds {
  const mayDefineMore = site.releases.some(
    (other) =>
      after.includes(other.name) &&
      other.chart !== undefined &&
      (other.rendering?.facts?.mayCreateCrds ?? true),
  );
  if (mayDefineMore) return "unknown";
  return [...(rendering?.source.apiVersions ?? []), ...(rendering?.facts?.apiVersions ?? [])];
}

/** MetalLB's are defined by the cluster's own layer. */
export const isDefinedInRun = ({ apiVersion, kind }: Released, defined: DefinedKinds): boolean =>
  defined === "unknown" ||
  defined.includes(`${apiVersion}/${kind}`) ||
  apiVersion.startsWith("metallb.io/");

export const describeMissingKind = (object: Released): string =>
  `${nameOf(object)} cannot be created, since the cluster has no ${object.kind} in ${object.apiVersion}.\n${adviceFor(object)}`;

function adviceFor(object: Released): string {
  if (!isCustomResource(object))
    return "Choose a version of the chart that supports this version of Kubernetes.";
  const instead = /^(HTTPRoute|IngressRoute)$/.test(object.kind)
    ? ", and give the release a `page` or turn on the chart's Ingress"
    : /^(Service|Pod)Monitor$/.test(object.kind)
      ? ", and give the release `metrics`"
      : "";
  return `Turn it off in \`values\`${instead}. To keep it, name a release that has its CRD in \`after\`.`;
}
