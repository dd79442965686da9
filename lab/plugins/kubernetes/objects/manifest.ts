import type { Properties } from "#provider/grpc/wire";

/** A Kubernetes object as JSON. */
export interface Manifest extends Record<string, unknown> {
  apiVersion: string;
  kind: string;
  metadata: Metadata;
}

export interface Metadata extends Record<string, unknown> {
  name: string;
  namespace?: string;
  annotations?: Record<string, string>;
  generation?: number;
  managedFields?: ManagedFields[];
}

export interface ManagedFields extends Record<string, unknown> {
  manager: string;
  operation: string;
  subresource?: string;
}

/** Names of the package's own entries in a state. */
export const STATE = {
  inputs: "__inputs",
  initialApiVersion: "__initialApiVersion",
  fieldManager: "__fieldManager",
} as const;

/** An object as the API expects it. The package writes `x-kubernetes-...` with underscores. */
export function toManifest(inputs: Properties): Manifest {
  const own = Object.entries(inputs).filter(([key]) => !key.startsWith("__"));
  return renameKeys(Object.fromEntries(own), (key) =>
    key.startsWith("x_kubernetes_") ? key.replaceAll("_", "-") : key,
  ) as Manifest;
}

/** A live object as the package writes it. */
export function fromManifest(live: Manifest): Properties {
  return renameKeys(live, (key) =>
    key.startsWith("x-kubernetes-") ? key.replaceAll("-", "_") : key,
  ) as Properties;
}

/**
 * A live object reduced to the declared fields: what the cluster adds is not the Pulumi program's
 * concern.
 */
export function prune(live: unknown, declared: unknown): unknown {
  if (Array.isArray(live) && Array.isArray(declared)) {
    // Items after the declared ones were added by admission controllers (volumes, sidecars).
    return live.slice(0, declared.length).map((item, i) => prune(item, declared[i]));
  }
  if (isMap(live) && isMap(declared)) {
    const shared = Object.keys(live).filter((key) => key in declared);
    return Object.fromEntries(shared.map((key) => [key, prune(live[key], declared[key])]));
  }
  return live;
}

/** `stringData` is another way to write `data`; the API only returns the latter. */
export function normalize(manifest: Properties): Properties {
  const { stringData, ...rest } = manifest;
  if (manifest["kind"] !== "Secret" || !isMap(stringData)) {
    return manifest;
  }
  const encoded = Object.entries(stringData).map(([key, value]) => [
    key,
    Buffer.from(String(value)).toString("base64"),
  ]);
  const data = isMap(rest["data"]) ? rest["data"] : {};
  return { ...rest, data: { ...data, ...Object.fromEntries(encoded) } };
}

/** "namespace/name", or the name alone for objects without a namespace. */
export function objectId({ metadata }: Manifest): string {
  const { namespace, name } = metadata;
  return namespace === undefined || namespace === "" ? name : `${namespace}/${name}`;
}

export function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function renameKeys(value: unknown, rename: (key: string) => string): unknown {
  if (Array.isArray(value)) {
    return value.map((item) => renameKeys(item, rename));
  }
  if (isMap(value)) {
    const entries = Object.entries(value);
    return Object.fromEntries(
      entries.map(([key, inner]) => [rename(key), renameKeys(inner, rename)]),
    );
  }
  return value;
}
