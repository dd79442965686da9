/**
 * What the next revision of a chart changes. The preview shows it, and the run acts on the same.
 */
import { type KubernetesApi, RefusedError } from "#components/kubernetes/live/api/api";
import { annotationsOf, type Fields } from "#components/kubernetes/live/api/fields";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import type { Named } from "#components/data/lifecycle/steps";
import { type ObjectChange, objectChanges } from "../../charts/changes";
import { isController } from "../../charts/containers";
import { at, hookEventsOf, listAt } from "../../charts/objects";
import { staleWorkloads, withNewTemplate } from "../../charts/restarts";
import { type Released, releasedObjects } from "../manifest";
import { lastDeployed, wasApplied } from "../record";
import { type Place, Resources, within } from "../../kinds/release-objects/resources";
import { type DeclaredChart, type NextRevision, renderNext } from "./render";

/** A workload of a revision that exists, and belongs to its release. */
export interface LiveWorkload {
  readonly object: Released;
  readonly place: Place;
  readonly live: Fields;
}

export interface RevisionChange extends NextRevision {
  /** The revision that Helm patches from. */
  readonly base: StoredRelease;
  readonly olds: readonly Released[];
  readonly changes: readonly ObjectChange[];
  /** The workloads that cannot be changed in place, and the Jobs that run again. */
  readonly recreated: readonly LiveWorkload[];
  /** The others that would keep running on their former configuration. */
  readonly restarted: readonly LiveWorkload[];
}

/** @throws RenderError, SilentApiError, RefusedError */
export async function compareNext(
  api: KubernetesApi,
  newest: StoredRelease,
  declared: DeclaredChart,
): Promise<RevisionChange> {
  const { release, namespace, chart } = declared;
  const base = wasApplied(newest)
    ? newest
    : ((await lastDeployed(api, namespace, release)) ?? newest);
  const olds = releasedObjects(base.manifest, release, namespace);
  const next = await renderNext(declared, true);
  const changes = objectChanges(olds, next.objects, namespace);
  const workloads = await liveWorkloads(api, next.objects, declared);
  // A chart may make its Secret in a hook, so that another hook can read it.
  const oldHooks = (base.hooks ?? []).flatMap(({ manifest = "" }) =>
    releasedObjects(manifest, release, namespace),
  );
  const hookChanges = objectChanges(oldHooks, next.hooks, namespace).filter(
    (change) => change.next && hookEventsOf(change.next).includes("upgrade"),
  );
  const stale = staleWorkloads(
    [...changes, ...hookChanges],
    next.objects,
    chart.generated,
    namespace,
  );
  const isStale = ({ object }: LiveWorkload) => stale.includes(object);
  const verdicts = await Promise.all(
    workloads.map(async (workload) =>
      workload.object.kind === "Job"
        ? withNewTemplate(changes).includes(workload.object) ||
          deservesRetry(workload, isStale(workload))
        : needsRecreation(api, workload),
    ),
  );
  const kept = workloads.filter((_, index) => !verdicts[index]);
  return {
    ...next,
    base,
    olds,
    changes,
    recreated: workloads.filter((workload) => !kept.includes(workload)),
    restarted: kept.filter(isStale).filter(({ object }) => isController(object)),
  };
}

/** The change may be what corrects a Job. @param isStale whether its configuration changes */
function deservesRetry({ live }: LiveWorkload, isStale: boolean): boolean {
  const conditions = listAt(live, "status.conditions").map(({ type }) => type);
  if (conditions.includes("Complete")) return false;
  return isStale || conditions.includes("Failed") || Boolean(at(live, "status.failed"));
}

export async function liveWorkloads(
  api: KubernetesApi,
  objects: readonly Released[],
  { release, namespace }: Named,
): Promise<LiveWorkload[]> {
  const resources = new Resources(api);
  const workloads = objects.filter((object) => isController(object) || object.kind === "Job");
  const found = workloads.map(async (object) => {
    const place = await resources.placeOf(object, namespace);
    const live = place && (await api.get<Fields>(place.path));
    if (place === undefined || live === undefined) return [];
    const annotations = annotationsOf(live);
    const isOwn =
      annotations["meta.helm.sh/release-name"] === release &&
      annotations["meta.helm.sh/release-namespace"] === namespace;
    return isOwn ? [{ object, place, live }] : [];
  });
  return (await Promise.all(found)).flat();
}

/**
 * The API validates a new object before it finds that the name is taken, so a conflict shows that
 * only the change is invalid.
 */
async function needsRecreation(
  api: KubernetesApi,
  { object, place }: LiveWorkload,
): Promise<boolean> {
  const refusalOf = async (method: "POST" | "PUT", path: string) => {
    try {
      const body = within(object, place);
      await api.request({ method, path: `${path}?dryRun=All`, type: "application/json", body });
      return undefined;
    } catch (error) {
      if (error instanceof RefusedError) return error.reason;
      throw error;
    }
  };
  return (
    (await refusalOf("PUT", place.path)) === "Invalid" &&
    (await refusalOf("POST", place.path.replace(/\/[^/]+$/, ""))) === "AlreadyExists"
  );
}
