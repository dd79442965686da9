import type { Pod } from "../../components/kubernetes/live/pods/pod";
import type { Release } from "../../components/releases/schema";
import type { Site } from "../../inventory/site";
import { rows } from "../../provider/text";
import { askedFor, type Survey } from "./topic";

export type Item = ReturnType<typeof parseItem>;

/** A node, pod or claim, from its line of `report_cluster`. */
function parseItem(row: string) {
  const [kind, namespace = "", name = "", created = "", deleted, node, cordoned, ...rest] =
    row.split("|");
  const status = JSON.parse(rest.join("|") || "{}") as NonNullable<Pod["status"]>;
  return { kind, namespace, metadata: { name }, created, deleted, node, cordoned, status };
}

/** As the first API server that has answered lists them; undefined if none has. */
export function clusterObjects(survey: Survey): Item[] | undefined {
  const serving = askedFor(survey, "cluster").find(({ facts }) => facts["objects"] !== undefined);
  return serving && rows(serving.facts["objects"]).map(parseItem);
}

/** The release of a container. Charts may share a namespace, and then the pod's name has to tell. */
export function releaseOfContainer(
  { releases }: Site,
  namespace: string,
  pod: string,
  container: string,
): Release | undefined {
  const near = releases.filter((one) => one.namespace === namespace);
  const charts = near.filter(({ programs }) => programs === undefined);
  return (
    near.find(({ programs }) => programs?.some(({ name }) => name === container)) ??
    charts.find(({ name }) => charts.length === 1 || pod.startsWith(`${name}-`))
  );
}
