import { type KubernetesApi, RefusedError } from "#components/kubernetes/live/api/api";
import { type Fields, fieldsOf, without } from "#components/kubernetes/live/api/fields";
import type { Released } from "../../live/manifest";

/**
 * Helm's own name. Helm 3 patches what its manifests changed, whoever owns the fields. Helm 4 uses
 * server-side apply under this name, and would find another manager's fields in conflict at the
 * next upgrade.
 */
const manager = "helm";

export interface WriteMode {
  readonly dryRun: boolean;
}

const queryOf = ({ dryRun }: WriteMode) => `fieldManager=${manager}${dryRun ? "&dryRun=All" : ""}`;

/**
 * The object as the API has it after an apply (or would have it, in a dry run), or why the API
 * refused.
 */
export type Applied =
  { readonly object: Readonly<Record<string, unknown>> } | { readonly refusal: RefusedError };

/**
 * Applies the released fields server-side, which leaves all others alone. List items are matched by
 * a key (a Service's port by its number), so an item whose key was edited stays beside the released
 * one, and both together may be invalid: two ports with one name. Then a merge patch replaces the
 * lists as a whole. It also serves charts with fields that the API does not know: an apply refuses
 * them, while Helm sends them regardless.
 *
 * @throws SilentApiError
 */
export async function applyReleased(
  api: KubernetesApi,
  path: string,
  object: Released,
  mode: WriteMode = { dryRun: false },
): Promise<Applied> {
  const query = queryOf(mode);
  const applied = await outcomeOf(api.apply(path, object, query));
  if ("object" in applied || !mayMerge.has(applied.refusal.status)) return applied;
  const merged = await outcomeOf(api.patch(`${path}?${query}`, object));
  return "object" in merged ? merged : applied;
}

/**
 * Codes of a refused apply after which a merge may succeed: bad request, a server that cannot
 * apply, invalid, and schema.
 */
const mayMerge = new Set([400, 415, 422, 500]);

/**
 * Creates a missing object, as Helm does.
 * @throws SilentApiError
 */
export function createReleased(
  api: KubernetesApi,
  path: string,
  object: Released,
): Promise<Applied> {
  const collection = path.slice(0, path.lastIndexOf("/"));
  return outcomeOf(api.create(`${collection}?fieldManager=${manager}`, object));
}

/**
 * Replaces an object that has just been read. It names no version, since every status that a
 * controller writes would be a conflict.
 * @throws SilentApiError
 */
export function replaceObject(
  api: KubernetesApi,
  path: string,
  object: Fields,
  mode: WriteMode,
): Promise<Applied> {
  const metadata = without(fieldsOf(object["metadata"]), "resourceVersion");
  return outcomeOf(api.replace(`${path}?${queryOf(mode)}`, { ...object, metadata }));
}

async function outcomeOf(request: Promise<Fields | undefined>): Promise<Applied> {
  try {
    const object = await request;
    return object === undefined
      ? { refusal: new RefusedError(404, "NotFound", "its namespace or kind does not exist") }
      : { object };
  } catch (error) {
    if (error instanceof RefusedError) return { refusal: error };
    throw error;
  }
}

/**
 * What may be shown of a refusal: the API quotes what it refuses, which for a Secret is its
 * content.
 */
export function quotable({ kind }: Released, { reason, message }: RefusedError): string {
  return kind === "Secret" ? reason : message;
}

/**
 * The API's error while an admission or conversion webhook is starting, or has no certificate yet.
 */
export const isWebhookDown = (message: string): boolean =>
  /failed calling webhook|conversion webhook for .* failed/.test(message);

/** How long that is retried. */
export const webhookSeconds = 180;
