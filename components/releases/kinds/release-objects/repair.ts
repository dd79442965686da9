import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { finishDeletion } from "../../live/claims";
import { applyReleased, createReleased, isWebhookDown, quotable, webhookSeconds } from "./applying";
import { applyWithContainers } from "./containers";
import { renewOutlived, replacePods } from "#components/kubernetes/live/pods/replace";
import { Resources, within } from "./resources";
import { isAccount, leaving, missing, type Surveyed, unanswered } from "./survey";

/**
 * Seconds to wait for what must come or go first: a CRD's new kind, an object that is being
 * deleted.
 */
const timeoutSeconds = 60;

/**
 * Applies the objects that differ, in the manifest's order: a CRD comes before its objects. Waits
 * for no pods, except those that replace pods older than their service account, or started on an
 * edit.
 * @throws Error naming the object that the API refuses; SilentApiError
 */
export async function repair(
  session: Session,
  api: KubernetesApi,
  surveyed: readonly Surveyed[],
  namespace: string,
): Promise<void> {
  const differing = surveyed
    .filter(({ differences }) => Object.keys(differences).length > 0)
    // The webhook may be down for lack of one of the others.
    .sort(
      (left, right) =>
        Number(left.differences[""] === unanswered) - Number(right.differences[""] === unanswered),
    );
  for (const [i, surveyedObject] of differing.entries()) {
    const { object, name, differences } = surveyedObject;
    session.progress(`${name}, ${i + 1}/${differing.length}`);
    const place =
      surveyedObject.place ??
      (await awaited(session, `the API to know a ${object.kind}`, () =>
        new Resources(api).placeOf(object, namespace),
      ));
    const { path } = place;
    const objectState = differences[""];
    const isDeleted = objectState === missing || objectState === leaving;
    if (isDeleted && object.kind === "PersistentVolumeClaim")
      await finishDeletion(
        session,
        api,
        object.metadata.namespace ?? namespace,
        object.metadata.name,
      );
    if (objectState === leaving)
      await awaited(session, `${name} to be gone`, () => isGone(api, path));
    const update = surveyedObject.hasOwnContainers ? applyWithContainers : applyReleased;
    const apply = isDeleted ? createReleased : update;
    const attempt = () => apply(api, path, within(object, place));
    const applied =
      (await poll(session, webhookSeconds, async () => {
        const result = await attempt();
        if ("object" in result || !isWebhookDown(result.refusal.message)) return result;
        session.progress(`waiting for the webhook of ${name}`);
        return undefined;
      })) ?? (await attempt());
    if ("refusal" in applied) throw new Error(`${name}: ${quotable(object, applied.refusal)}`);
    if (isAccount(object)) await renewOutlived(session, api, path);
  }
  // Last, since a pod may use several of the objects.
  for (const its of new Set(differing.map(({ object }) => object.metadata.namespace))) {
    const stale = differing.flatMap(({ object, stalePods = [] }) =>
      object.metadata.namespace === its ? stalePods : [],
    );
    await replacePods(
      session,
      api,
      `/api/v1/namespaces/${its}/pods`,
      [...new Set(stale)],
      "has started on an edit",
    );
  }
}

async function isGone(api: KubernetesApi, path: string): Promise<true | undefined> {
  return (await api.get(path)) === undefined ? true : undefined;
}

/** @param what "the API to know a Certificate" */
async function awaited<T>(
  session: Session,
  what: string,
  check: () => Promise<T | undefined>,
): Promise<T> {
  const found = await poll(session, timeoutSeconds, async () => {
    const found = await check();
    if (found === undefined) session.progress(`waiting for ${what}`);
    return found;
  });
  if (found === undefined) throw new Error(`waited ${timeoutSeconds} s for ${what}`);
  return found;
}
