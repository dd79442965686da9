import type { Site } from "#inventory/site";
import {
  type ClusterObject,
  parseClusterObjects,
} from "../../kubernetes/live/pods/cluster-objects";
import type { Release } from "../../releases/schema";
import { askedFor, type Survey } from "./topic";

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
