import type { ManagedFields, Manifest } from "./manifest";
import { JSON_PATCH, type ObjectClient } from "./object-client";

/**
 * Field manager under which the original creates objects, before it switches to server-side apply.
 */
export const CREATOR = "pulumi-kubernetes";

/**
 * A set of fields as the API writes it. An empty node is a member; a node with children is one only
 * if it has the key ".".
 */
interface Fields {
  readonly [key: string]: Fields;
}

/** Whether the object was created by a POST, and has not been updated since. */
export function hasCreator(live: Manifest | undefined): boolean {
  const entries = live?.metadata.managedFields ?? [];
  return entries.some(({ manager, operation }) => manager === CREATOR && operation === "Update");
}

function isTakenOver({ manager, operation, subresource }: ManagedFields): boolean {
  if (subresource !== undefined) return false;
  return manager.startsWith("kubectl") || (manager.startsWith(CREATOR) && operation === "Update");
}

function union(a: Fields, b: Fields): Fields {
  const merged = { ...a, ...b };
  for (const [key, value] of Object.entries(a)) {
    const other = b[key];
    if (other === undefined) continue;
    const leaves = [value, other].filter((node) => Object.keys(node).length === 0);
    merged[key] = { ...(leaves.length === 1 && { ".": {} }), ...union(value, other) };
  }
  return merged;
}

/**
 * Before each update, the original takes over the fields of the POST that created the object, and
 * those of kubectl. They then cause no conflict, and are removed unless they are declared.
 * @see `fixCSAFieldManagers` in pulumi-kubernetes' provider/pkg/await/await.go
 */
export async function takeOverFields(
  client: ObjectClient,
  live: Manifest,
  fieldManager: string,
): Promise<void> {
  const entries = live.metadata.managedFields ?? [];
  if (!entries.some(isTakenOver)) return;
  const ours = entries.filter((entry) => entry.manager === fieldManager || isTakenOver(entry));
  const fieldsV1 = ours.map((entry) => entry["fieldsV1"] as Fields).reduce(union);
  const value = [
    ...entries.filter((entry) => !ours.includes(entry)),
    { ...ours[0], manager: fieldManager, operation: "Apply", fieldsV1 },
  ];
  const body = [{ op: "replace", path: "/metadata/managedFields", value }];
  await client.request("PATCH", live, { body, contentType: JSON_PATCH });
}
