import type { Site } from "#inventory/site";
import type { Script } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { type ClusterObject, parseClusterObjects } from "../live/pods/cluster-objects";
import type { Release } from "../../releases/schema";
import { askedFor, type Survey } from "../../common/health-topic";
import { nodeConstants } from "../live/shell";

/** As the first API server that has answered lists them; undefined if none has. */
export function clusterObjects(survey: Survey): ClusterObject[] | undefined {
  const [listed] = askedFor(survey, "cluster").flatMap(({ facts }) => facts["objects"] ?? []);
  return listed === undefined ? undefined : parseClusterObjects(listed);
}

/** The release of a container. Charts may share a namespace, and then the pod's name decides. */
export function releaseOfContainer(
  { releases }: Site,
  namespace: string,
  pod: string,
  container: string,
): Release | undefined {
  const near = releases.filter((release) => release.namespace === namespace);
  const charts = near.filter(({ programs }) => programs === undefined);
  return (
    near.find(({ programs }) => programs?.some(({ name }) => name === container)) ??
    charts.find(({ name }) => charts.length === 1 || pod.startsWith(`${name}-`))
  );
}

/** The functions of health.sh. */
export const clusterScript = shellScripts(__dirname, "health.sh", nodeConstants);

/**
 * Asks a control plane for objects.
 * @param objects the arguments of `kubectl get`
 * @param fields a JSONPath template, which prints a line for each. @default the objects as JSON
 */
export function listing(fact: string, objects: string, fields?: string): Script {
  const output = fields ? `jsonpath={range .items[*]}${fields}{'\\n'}{end}` : "json";
  return { text: clusterScript("report_listing"), vars: { listing: fact, objects, output } };
}
