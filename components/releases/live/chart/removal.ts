/**
 * Watches the removal of a chart, of which Helm tells no more than a timeout. The deletion of its
 * ReleaseCheck comes before Helm's step, and that of its ReleaseObjects after it, in this same
 * process.
 */
import { setTimeout as pause } from "node:timers/promises";
import { withApi } from "#components/kubernetes/live/api/https";
import type { Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import type { Metadata } from "#components/kubernetes/live/api/types";
import type { Named } from "#components/data/lifecycle/steps";
import { nameOf } from "../../charts/objects";
import { diagnosePods, hasFailed, latestPodsOf, renderDiagnoses } from "../../diagnosis/diagnose";
import type { ReleaseCheckInputs } from "../../kinds/release-check/resource";
import { type Released, releasedObjects } from "../manifest";
import { newestRevision } from "../record";
import { Resources } from "../../kinds/release-objects/resources";

const intervalSeconds = 2;
/** A controller has usually removed its finalizer by then. */
const finalizerSeconds = 20;

interface Removal {
  readonly inputs: ReleaseCheckInputs;
  readonly objects: readonly Released[];
}

/** An object that Helm has deleted, and that is still there. */
interface Leftover {
  /** Its cause, and the way out. */
  readonly text: string;
  readonly isOverdue: boolean;
}

/** By release. */
const removals = new Map<string, Removal>();

export const skipDeleteHooksAdvice = ({ release, namespace }: Named) =>
  `To remove it without its hooks, run \`helm uninstall ${release} -n ${namespace} --no-hooks\` with the stack's output \`kubeconfig\`.`;

/** Returns at once, and goes on to warn of what holds the removal up. */
export async function watchRemoval(session: Session, inputs: ReleaseCheckInputs): Promise<void> {
  const { release, namespace, kubeconfig } = inputs;
  // The cluster may be gone already.
  const newest = await withApi(kubeconfig, (api) => newestRevision(api, inputs)).catch(
    () => undefined,
  );
  if (newest === undefined) return;
  const removal = { inputs, objects: releasedObjects(newest.manifest, release, namespace) };
  removals.set(release, removal);
  void warnOfObstacle(session, removal);
}

async function warnOfObstacle(session: Session, removal: Removal): Promise<void> {
  const { release, kubeconfig } = removal.inputs;
  while (removals.has(release)) {
    const obstacle = await withApi(kubeconfig, (api) => findObstacle(api, removal)).catch(
      () => undefined,
    );
    if (obstacle !== undefined) return session.progress(obstacle, "warning");
    await pause(intervalSeconds * 1000, undefined, { ref: false });
  }
}

async function findObstacle(api: KubernetesApi, removal: Removal): Promise<string | undefined> {
  const { inputs } = removal;
  const heading = `the removal of ${inputs.release} is held up`;
  const overdue = (await leftoversOf(api, removal)).filter(({ isOverdue }) => isOverdue);
  if (overdue.length > 0) return [`${heading}:`, ...overdue.map(({ text }) => text)].join("\n");

  const newest = await newestRevision(api, inputs);
  if (newest?.info.status !== "uninstalling") return undefined;
  const hookPods = await latestPodsOf(api, { ...newest, manifest: "" });
  const failed = (await diagnosePods({ api }, inputs, hookPods)).filter(hasFailed);
  if (failed.length === 0) return undefined;
  // Its values can no longer be changed.
  const causes = failed.map((diagnosis) => ({ ...diagnosis, advice: undefined }));
  return [...renderDiagnoses(`${heading} by a hook`, causes), skipDeleteHooksAdvice(inputs)].join(
    "\n",
  );
}

async function leftoversOf(api: KubernetesApi, { inputs, objects }: Removal): Promise<Leftover[]> {
  const resources = new Resources(api);
  const found = objects.map(async (object): Promise<Leftover[]> => {
    const place = await resources.placeOf(object, inputs.namespace);
    const accept = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
    const live = place && (await api.get<{ metadata: Metadata }>(place.path, accept));
    const { deletionTimestamp, finalizers = [] } = live?.metadata ?? {};
    if (deletionTimestamp === undefined) return [];
    const kubectl = `npx croft kubectl -- -n ${place?.namespace ?? inputs.namespace}`;
    const [group] = object.apiVersion.split("/").slice(0, -1);
    const target = `${[object.kind, group].filter(Boolean).join(".")}/${object.metadata.name}`;
    // Those of Kubernetes wait for pods, or for other objects.
    const foreign = finalizers.filter(
      (finalizer) => !/(^|\.)(kubernetes|k8s)\.io(\/|$)/.test(finalizer),
    );
    if (foreign.length === 0) {
      const text = `${nameOf(object)} is still being deleted. \`${kubectl} describe ${target}\` shows what uses it.`;
      return [{ text, isOverdue: false }];
    }
    const text =
      `${nameOf(object)} waits for its finalizer ${foreign.join(", ")}, whose controller may be gone. If nothing needs to be ` +
      `cleaned up, run \`${kubectl} patch ${target} --type merge -p '{"metadata":{"finalizers":null}}'\`.`;
    const seconds = (Date.now() - Date.parse(deletionTimestamp)) / 1000;
    return [{ text, isOverdue: seconds > finalizerSeconds }];
  });
  return (await Promise.all(found)).flat();
}

/**
 * After Helm. The operator that an object needs for its end may be the next release to go.
 * @throws Error if one is still there after the release's timeout
 */
export async function awaitRemoval(session: Session, release: string): Promise<void> {
  const removal = removals.get(release);
  if (removal === undefined) return;
  const { kubeconfig, timeoutSeconds } = removal.inputs;
  let leftovers: readonly Leftover[] = [];
  await pollUntil(session, timeoutSeconds, async () => {
    leftovers = await withApi(kubeconfig, (api) => leftoversOf(api, removal));
    return leftovers.length === 0;
  }).finally(() => removals.delete(release));
  if (leftovers.length === 0) return;
  const heading = `${release} is uninstalled, but not gone after ${timeoutSeconds} s:`;
  throw new Error([heading, ...leftovers.map(({ text }) => text)].join("\n"));
}
