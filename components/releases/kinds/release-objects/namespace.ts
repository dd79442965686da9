import type { Session } from "#provider/kind";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { poll } from "#provider/poll";
import type { core, FromApi } from "#components/kubernetes/live/api/types";

type Namespace = FromApi<core.v1.Namespace, "metadata">;

/** Pods have 30 seconds to terminate, and some take longer. */
const timeoutSeconds = 120;

/**
 * Waits until a namespace that somebody has deleted is gone: nothing can be created in it.
 * @returns whether it had to wait
 * @throws Error with the API's message on what blocks the deletion; SilentApiError
 */
export async function awaitNamespace(
  session: Session,
  api: KubernetesApi,
  name: string,
): Promise<boolean> {
  let waited = false;
  let reasons = "";
  const free = await poll(session, timeoutSeconds, async () => {
    const path = `/api/v1/namespaces/${encodeURIComponent(name)}`;
    const found = await api.get<Namespace>(path);
    if (found?.metadata.deletionTimestamp === undefined) return true;
    waited = true;
    const conditions = found.status?.conditions ?? [];
    reasons = conditions
      .flatMap((condition) => (condition.status === "True" ? (condition.message ?? []) : []))
      .join("; ");
    session.progress(`waiting for namespace ${name} to be gone`);
    return undefined;
  });
  if (free === undefined)
    throw new Error(
      `namespace ${name} was deleted, but is not gone after ${timeoutSeconds} s: ${reasons}`,
    );
  return waited;
}
