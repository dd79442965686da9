import { ApiError } from "../cluster-api";
import { CREATOR } from "./field-managers";
import type { Manifest } from "./manifest";
import { SERVER_SIDE_APPLY, type ObjectClient } from "./object-client";

export interface Apply {
  readonly manifest: Manifest;
  /**
   * Owner of the fields. It must stay the same for the object's life, so that fields no longer
   * declared are removed.
   */
  readonly fieldManager: string;
  /** Take over fields from other owners. */
  readonly force: boolean;
  readonly dryRun: boolean;
}

/** @throws ApiError that names the owner of a contested field */
export async function applyObject(client: ObjectClient, apply: Apply): Promise<Manifest> {
  const { manifest, fieldManager, force, dryRun } = apply;
  const query = { fieldManager, force: String(force), ...(dryRun ? { dryRun: "All" } : {}) };
  const request = { query, body: manifest, contentType: SERVER_SIDE_APPLY };
  const applied = await client.request("PATCH", manifest, request).catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 409) {
      const hint =
        'annotate the object with "pulumi.com/patchForce": "true" to take the fields over';
      throw new ApiError(409, `${error.message}; ${hint}`);
    }
    throw error;
  });
  if (applied === undefined) {
    throw new ApiError(404, `the cluster has no kind ${manifest.apiVersion} ${manifest.kind}`);
  }
  return applied;
}

/** @throws ApiError 409 if it already exists */
export async function createObject(
  client: ObjectClient,
  manifest: Manifest,
  dryRun: boolean,
): Promise<Manifest> {
  const query = { fieldManager: CREATOR, ...(dryRun ? { dryRun: "All" } : {}) };
  const request = { query, body: manifest };
  const made = await client.request("POST", manifest, request).catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 409) {
      const hint = "import it, or set upsertExistingObjects on the provider";
      throw new ApiError(409, `${error.message}; ${hint}`);
    }
    throw error;
  });
  if (made === undefined) {
    // For a POST, 404 means that the namespace is missing.
    throw new ApiError(404, `namespace ${manifest.metadata.namespace ?? "default"} does not exist`);
  }
  return made;
}
