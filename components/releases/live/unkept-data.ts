/** No change of a release replaces a pod that has data outside its volumes. */
import { replacingVariable } from "#inventory/replacement";
import type { Reader } from "#provider/kind";
import { describeRefusal, findUnkept, isPodOf } from "../../kubernetes/live/pods/unkept";
import type { ReleaseObjectsInputs } from "../kinds/release-objects/resource";

/**
 * @param workloads the names of those whose pods would be replaced; undefined for all pods of the
 * namespace
 * @param namespace where the pods are now
 */
export async function unkeptRefusals(
  reader: Reader,
  declared: Pick<ReleaseObjectsInputs, "namespace" | "upgrade">,
  workloads: readonly string[] | undefined,
  namespace = declared.namespace,
): Promise<string[]> {
  const { nodes, unkept } = declared.upgrade;
  if (unkept === undefined || workloads?.length === 0) return [];
  const search = {
    namespaces: [namespace],
    covered: namespace === declared.namespace ? unkept.covered : {},
  };
  const accepted = unkept.abandoned.map((pod) => ({ pod }));
  const hosts = nodes.map(({ access }) => access);
  return (await findUnkept(reader, hosts, accepted, search))
    .filter(({ pod }) => workloads?.some((workload) => isPodOf(workload, pod)) ?? true)
    .map(describeRefusal);
}

/**
 * The workloads whose pods the repair of these differences replaces; undefined if it may be any.
 */
export function repairedWorkloads(
  differences: ReleaseObjectsInputs["differences"],
): string[] | undefined {
  // A site whose host has died must get its releases back in any case.
  if (process.env[replacingVariable]) return [];
  const paths = Object.keys(differences);
  if (paths.some((path) => /^PersistentVolumeClaim \S+$| pods$/.test(path))) return undefined;
  const edit = /^(?:Deployment|StatefulSet|DaemonSet) \S+\/(\S+) spec\.(?:template|replicas)/;
  return paths.flatMap((path) => edit.exec(path)?.[1] ?? []);
}
