import { parseAllDocuments } from "yaml";
import { helmYaml } from "#inventory/helm-yaml";
import { isMapping } from "#inventory/is-mapping";
import { type Fields, fieldsOf, without } from "../../kubernetes/live/api/fields";

/** An object as it was released, to be sent to the API. */
export interface Released {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Fields & { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}

/** A record that cannot be read as Helm reads it. */
export class ManifestError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "ManifestError";
  }
}

/**
 * The objects of a release's rendered manifest, in its order. Hooks and a chart's `crds/` are not
 * in it.
 * @throws ManifestError if it is not YAML
 */
export function releasedObjects(manifest: string, release: string, namespace: string): Released[] {
  return documentsOf(manifest)
    .flatMap(singly)
    .filter((object) => typeof fieldsOf(object["metadata"])["name"] === "string")
    .map((object) => marked(settled(object), release, namespace));
}

function documentsOf(manifest: string): Fields[] {
  const parsed = parseAllDocuments(manifest, helmYaml);
  const documents = Array.isArray(parsed) ? parsed : [];
  return documents.flatMap((document) => {
    const [error] = document.errors;
    if (error !== undefined)
      throw new ManifestError(`the manifest in its record is not YAML: ${error.code}`);
    const value: unknown = document.toJS({ maxAliasCount: -1 });
    return isMapping(value) ? [value] : [];
  });
}

/** The items of a List, or else the object itself. */
export function singly(object: Fields): Fields[] {
  const { kind, items } = object;
  if (typeof kind !== "string" || !kind.endsWith("List") || !Array.isArray(items)) return [object];
  return items.filter(isMapping).flatMap(singly);
}

/**
 * Without what only controllers write: an object's status, and the rules that are aggregated into a
 * ClusterRole.
 */
function settled(object: Fields): Fields {
  const gathers = object["kind"] === "ClusterRole" && isMapping(object["aggregationRule"]);
  return withoutNulls(without(object, "status", ...(gathers ? ["rules"] : []))) as Fields;
}

/**
 * A field without a value counts as not set. Sent as `null`, it would remove what others have set
 * there.
 */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (!isMapping(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, inner]) => inner !== null && inner !== undefined)
      .map(([key, inner]) => [key, withoutNulls(inner)]),
  );
}

/**
 * Adds the labels and annotations that Helm sets on all its objects and that the manifest lacks.
 * Without them, a later installation would not accept a recreated object as its own.
 * @see helm pkg/action/validate.go, setMetadataVisitor
 */
function marked(object: Fields, release: string, namespace: string): Released {
  const metadata = fieldsOf(object["metadata"]);
  return {
    ...(object as Released),
    metadata: {
      ...(metadata as Released["metadata"]),
      labels: { ...fieldsOf(metadata["labels"]), "app.kubernetes.io/managed-by": "Helm" },
      annotations: {
        ...fieldsOf(metadata["annotations"]),
        "meta.helm.sh/release-name": release,
        "meta.helm.sh/release-namespace": namespace,
      },
    },
  };
}
