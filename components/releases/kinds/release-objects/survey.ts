import { isMapping } from "#inventory/is-mapping";
import { differingFields } from "#components/kubernetes/live/api/differences";
import type { KubernetesApi, RefusedError } from "#components/kubernetes/live/api/api";
import { annotationsOf, type Fields } from "#components/kubernetes/live/api/fields";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { at, isDeclaredStopped, listAt } from "../../charts/objects";
import { isConfiguration, refersTo } from "../../charts/restarts";
import { applyReleased, isWebhookDown, quotable } from "./applying";
import { applyWithContainers, ownsContainers, withoutAddedValues } from "./containers";
import { type Released, releasedObjects } from "../../live/manifest";
import { outlivedPodsOf, replaceablePods } from "#components/kubernetes/live/pods/replace";
import { type Place, Resources, within } from "./resources";

/** One object of a release and how it differs. */
export interface Surveyed {
  readonly object: Released;
  /** "Deployment web/visits", "ClusterRole visits" */
  readonly name: string;
  /** Absent while the API has no such kind. */
  readonly place?: Place;
  /** Whether fields that were added to its containers are differences. @default false */
  readonly hasOwnContainers?: boolean;
  /** The pods that have started on its edited data. @default none */
  readonly stalePods?: readonly string[];
  /** Descriptions by path; "" stands for the whole object. */
  readonly differences: Readonly<Record<string, string>>;
}

export const missing = "missing";
/** For an object that was deleted and waits for its finalizers. */
export const leaving = "being deleted";
/** For an object that can be compared only once its admission webhook is up. */
export const unanswered = "not compared, since its webhook does not answer";
/** Prefix for an object whose released fields no patch can restore. The API's message follows. */
export const lasting = "cannot be changed in place: ";

/**
 * Compares every object of a release, in the manifest's order, with what the API would make of it.
 * @throws SilentApiError, RefusedError, ManifestError
 */
export async function survey(api: KubernetesApi, stored: StoredRelease): Promise<Surveyed[]> {
  const { manifest, name, namespace } = stored;
  const resources = new Resources(api);
  return Promise.all(
    releasedObjects(manifest, name, namespace).map(async (released) => {
      const place = await resources.placeOf(released, namespace);
      if (place === undefined) return surveyedAs(released, absent(released));
      const object = within(released, place);
      const hasOwnContainers = ownsContainers(stored, object);
      const differences = await differencesOf(api, place, object, hasOwnContainers);
      const pods = isAccount(object) ? await outlivedPodsOf(api, place.path) : [];
      const outlived =
        pods.length === 0 ? {} : { pods: `${pods.join(", ")}: older than this account` };
      const stalePods = await podsOnEdit(api, place.path, object, Object.keys(differences));
      const stale = stalePods.length > 0 && {
        pods: `${stalePods.join(", ")}: started on this edit, and will restart`,
      };
      return {
        ...surveyedAs(object, { ...differences, ...outlived, ...stale }),
        place,
        hasOwnContainers,
        ...(stale && { stalePods }),
      };
    }),
  );
}

export const isAccount = ({ apiVersion, kind }: Released) =>
  apiVersion === "v1" && kind === "ServiceAccount";

function surveyedAs(object: Released, differences: Differences): Surveyed {
  const { namespace, name } = object.metadata;
  const path = namespace === undefined ? name : `${namespace}/${name}`;
  return { object, name: `${object.kind} ${path}`, differences };
}

type Differences = Readonly<Record<string, string>>;

/** How often to compare an object that changes during the comparison. */
const maxAttempts = 3;

async function differencesOf(
  api: KubernetesApi,
  { path }: Place,
  object: Released,
  hasOwnContainers: boolean,
): Promise<Differences> {
  const apply = hasOwnContainers ? applyWithContainers : applyReleased;
  for (let attempt = 1; ; attempt++) {
    const live = await api.get<Readonly<Record<string, unknown>>>(path);
    if (live === undefined) return absent(object);
    if (metadata(live, "deletionTimestamp") !== undefined) return { "": leaving };
    const applied = await apply(api, path, object, { dryRun: true });
    if ("refusal" in applied) return refused(object, applied.refusal);
    const quoted = hasOwnContainers ? withoutAddedValues(live, object) : live;
    const differences = differingFields(quoted, applied.object, "released");
    if (isLeftStopped(live, object))
      differences[stopFieldOf(object)] = "left stopped by an interrupted operation";
    // A controller may have written between the two requests, which is no difference: a dry run
    // keeps the version it began with.
    const moved = metadata(live, "resourceVersion") !== metadata(applied.object, "resourceVersion");
    if (!moved || attempt === maxAttempts || Object.keys(differences).length === 0)
      return differences;
  }
}

/** croft_lifecycle/scaling.py writes it on what it stops. */
export const heldAnnotation = "croft.internal/held";

const stopFieldOf = ({ kind }: Released) => (kind === "CronJob" ? "spec.suspend" : "spec.replicas");

/** Whether Croft has stopped a workload that applying the released object would not start. */
export const isLeftStopped = (live: Fields, object: Released): boolean =>
  heldAnnotation in annotationsOf(live) &&
  isDeclaredStopped(live) &&
  at(object, stopFieldOf(object)) === undefined;

/**
 * Objects that may go once they are done do not count: Jobs (`ttlSecondsAfterFinished`), and Pods
 * that are not restarted.
 */
function absent({ kind, spec }: Released): Differences {
  const restarts = (isMapping(spec) ? spec["restartPolicy"] : undefined) ?? "Always";
  return kind === "Job" || (kind === "Pod" && restarts !== "Always") ? {} : { "": missing };
}

function refused(object: Released, refusal: RefusedError): Differences {
  // A webhook with side effects refuses dry runs: then only the object's existence can be checked.
  if (refusal.status === 400 && /dry.?run/i.test(refusal.message)) return {};
  if (isWebhookDown(refusal.message)) return { "": unanswered };
  if (![400, 409, 422].includes(refusal.status)) throw refusal;
  return { "": `${lasting}${quotable(object, refusal)}` };
}

function metadata(object: Readonly<Record<string, unknown>>, field: string): unknown {
  const { metadata } = object;
  return isMapping(metadata) ? metadata[field] : undefined;
}

/**
 * The names of the pods that have started on the edited data of a ConfigMap or Secret, and would
 * keep them after its repair.
 */
async function podsOnEdit(
  api: KubernetesApi,
  path: string,
  { kind, metadata }: Released,
  differing: readonly string[],
): Promise<string[]> {
  if (!isConfiguration(kind) || !differing.some((field) => /^(data|binaryData)\b/.test(field)))
    return [];
  const live = await api.get<Fields>(path);
  const pods = await replaceablePods(api, `/api/v1/namespaces/${metadata.namespace}/pods`);
  return pods.filter((pod) => live && hasStartedOn(pod, live)).map((pod) => pod.metadata.name);
}

/**
 * The API notes when somebody has set a key, but not when one was removed. Then every pod that uses
 * the object counts.
 */
function hasStartedOn(pod: object, edited: Fields): boolean {
  const usesIt = refersTo(at(pod, "spec"), String(edited["kind"]), at(edited, "metadata.name"));
  const [since = ""] = listAt(edited, "metadata.managedFields")
    .filter(({ manager }) => !/^(helm|pulumi|croft)/i.test(String(manager)))
    .map(({ time }) => String(time))
    .sort();
  // The API's timestamps sort as text. A container that does not run may have failed on the edit.
  return (
    usesIt &&
    listAt(pod, "status.containerStatuses").some(
      (status) => String(at(status, "state.running.startedAt") ?? since) >= since,
    )
  );
}
