import type { CheckAnswer, CheckCall, CheckFailure } from "#provider/grpc/handlers";
import { isUnknown } from "#provider/grpc/sentinels";
import type { Properties } from "#provider/grpc/wire";
import { isMap } from "./manifest";
import { isClusterScoped, type ObjectKind } from "./tokens";

/**
 * Marks objects with a generated name: their replacement can be created before they are deleted.
 */
export const AUTONAMED = "pulumi.com/autonamed";

/**
 * Annotations that only the original supports. They are refused, since ignoring them silently would
 * be surprising.
 */
const REFUSED = ["pulumi.com/waitFor", "pulumi.com/replaceUnready"];

/**
 * The inputs with kind, name and namespace filled in.
 * @param defaultNamespace from the provider's configuration; undefined leaves it to the cluster's
 * context
 */
export function checkObject(
  { news, olds, name, randomSeed }: CheckCall,
  { apiVersion, kind }: ObjectKind,
  defaultNamespace: string | undefined,
): CheckAnswer {
  const failures: CheckFailure[] = [];
  const metadata: Properties = isMap(news["metadata"]) ? { ...news["metadata"] } : {};
  const oldMetadata = isMap(olds["metadata"]) ? olds["metadata"] : {};
  if (metadata["generateName"] !== undefined) {
    const reason =
      "is not supported with server-side apply; set a name, or omit it to have one generated";
    failures.push({ property: "metadata.generateName", reason });
  }
  if (metadata["name"] === undefined) {
    const suffix = Buffer.from(randomSeed).subarray(0, 4).toString("hex");
    metadata["name"] = oldMetadata["name"] ?? `${name}-${suffix}`;
    metadata["annotations"] = { ...annotationsOf(metadata), [AUTONAMED]: "true" };
  }
  if (
    metadata["namespace"] === undefined &&
    defaultNamespace !== undefined &&
    !isClusterScoped(kind)
  ) {
    metadata["namespace"] = defaultNamespace;
  }
  for (const annotation of REFUSED.filter((key) => key in annotationsOf(metadata))) {
    failures.push({
      property: `metadata.annotations["${annotation}"]`,
      reason: "is not part of this stand-in for the kubernetes plugin",
    });
  }
  const namespace = metadata["namespace"];
  if (namespace !== undefined && !isUnknown(namespace) && isClusterScoped(kind)) {
    failures.push({ property: "metadata.namespace", reason: `a ${kind} cannot be in a namespace` });
  }
  const inputs = {
    ...news,
    apiVersion: news["apiVersion"] ?? apiVersion,
    kind: news["kind"] ?? kind,
  };
  return { inputs: { ...inputs, metadata }, failures };
}

export function annotationsOf(metadata: unknown): Properties {
  const annotations = isMap(metadata) ? metadata["annotations"] : undefined;
  return isMap(annotations) ? annotations : {};
}
