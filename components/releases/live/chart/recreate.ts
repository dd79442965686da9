/** Makes way for a workload that cannot be changed in place, which Helm then creates again. */
import type { Session } from "#provider/kind";
import { poll, pollUntil } from "#provider/poll";
import { type KubernetesApi, RefusedError } from "#components/kubernetes/live/api/api";
import { type Fields, fieldsOf } from "#components/kubernetes/live/api/fields";
import { at, listAt, nameOf } from "../../charts/objects";
import { isComplete, readRollout } from "../../readiness/rollout";
import { within } from "../../kinds/release-objects/resources";
import type { LiveWorkload } from "./next-revision";

type Progress = Pick<Session, "signal" | "progress">;

/** How long the controllers may take, besides the grace period of the pods. */
const controllerSeconds = 60;

/**
 * Returns when its pods have ended, so that their volumes never have two writers. Its claims stay.
 */
export async function deleteWorkload(
  session: Progress,
  api: KubernetesApi,
  workload: LiveWorkload,
): Promise<void> {
  const { object, place, live } = workload;
  if (object.kind === "StatefulSet") await disownClaims(session, api, workload);
  session.progress(`waiting for the old pods of ${nameOf(object)} to end`);
  await api.delete(`${place.path}?propagationPolicy=Foreground`);
  const grace = Number(at(live, "spec.template.spec.terminationGracePeriodSeconds"));
  const seconds = grace + controllerSeconds;
  const isGone = await poll(session, seconds, async () =>
    (await api.get(place.path)) === undefined ? true : undefined,
  );
  if (!isGone)
    throw new Error(
      `the old pods of ${nameOf(object)} have not ended after ${seconds} s; bring their node back, and run \`npx croft up\` again`,
    );
}

/**
 * A pre-upgrade hook may need the old version, so the workload returns in its new form with its
 * former pods, which Helm then updates. If these do not fit that form, or do not become ready, the
 * hook has to do without.
 */
export async function startFormerPods(
  session: Progress,
  api: KubernetesApi,
  { object, place, live }: LiveWorkload,
  seconds: number,
): Promise<void> {
  const labelsOf = (workload: unknown) => fieldsOf(at(workload, "spec.template.metadata.labels"));
  const template = {
    metadata: {
      annotations: at(live, "spec.template.metadata.annotations"),
      labels: { ...labelsOf(live), ...labelsOf(object) },
    },
    spec: at(live, "spec.template.spec"),
  };
  const replicas = at(live, "spec.replicas");
  const interim = { ...object, spec: { ...fieldsOf(object["spec"]), replicas, template } };
  const path = place.path.replace(/\/[^/]+$/, "");
  try {
    const body = within(interim, place);
    await api.create(path, body);
  } catch (error) {
    if (error instanceof RefusedError && error.reason === "Invalid") return;
    throw error;
  }
  session.progress(`starting ${nameOf(object)} again for the pre-upgrade hook`);
  const awaited = [within(interim, place)];
  await pollUntil(session, seconds, async () => isComplete(await readRollout(api, awaited)));
}

/**
 * With `whenDeleted: Delete`, a StatefulSet owns its claims. Its controller gives up only those of
 * pods that exist.
 */
async function disownClaims(
  session: Progress,
  api: KubernetesApi,
  { object, place, live }: LiveWorkload,
): Promise<void> {
  const persistentVolumeClaimRetentionPolicy = { whenDeleted: "Retain", whenScaled: "Retain" };
  const body = { spec: { persistentVolumeClaimRetentionPolicy } };
  await api.patch(place.path, body);
  const isObserved = await poll(session, controllerSeconds, async () => {
    const now = await api.get<Fields>(place.path);
    return at(now, "status.observedGeneration") === at(now, "metadata.generation") || undefined;
  });
  if (!isObserved)
    throw new Error(
      `${nameOf(object)} was not recreated, since its controller does not respond; see \`npx croft status\``,
    );
  const claims = `/api/v1/namespaces/${place.namespace}/persistentvolumeclaims`;
  for (const claim of listAt(await api.get(claims), "items")) {
    const owners = listAt(claim, "metadata.ownerReferences");
    const ownerReferences = owners.filter(({ uid }) => uid !== at(live, "metadata.uid"));
    if (ownerReferences.length === owners.length) continue;
    const path = `${claims}/${String(at(claim, "metadata.name"))}`;
    await api.patch(path, { metadata: { ownerReferences } });
  }
}
