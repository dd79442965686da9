import { listRevisions, storedRelease } from "../../kubernetes/live/api/helm-records";
import { type Pod, shouldRun } from "../../kubernetes/live/pods/pod";
import type { Named } from "../../lifecycle/steps";
import { quotableLines } from "../install/crashes";
import { podsByWorkload } from "../kinds/release-objects/unready";
import type { Cluster } from "./cluster";

const maxLines = 10;
const readLines = 300;

/** Of lines that differ only in their numbers, the last one. Probes and Croft's own requests would push out all others. */
function lastDistinct(lines: readonly string[]): string[] {
  const shapes = lines.map((line) => line.replace(/\d+/g, "0"));
  return lines.filter((_, at) => shapes.lastIndexOf(shapes[at]!) === at).slice(-maxLines);
}

/** The newest revision of a release, whatever its status; undefined if it is not installed. */
export async function newestRevision({ get }: Cluster, { namespace, release }: Named) {
  const [newest] = await listRevisions(get, namespace, release);
  return newest && storedRelease(get, newest);
}

/** One pod of each workload of a release. */
export async function podsOfRelease(cluster: Cluster, named: Named): Promise<Pod[]> {
  const newest = await newestRevision(cluster, named);
  const workloads = newest === undefined ? [] : await podsByWorkload(cluster.get, newest);
  return workloads.flatMap(({ pods }) => pods.find(shouldRun) ?? []);
}

/**
 * The last log lines of each container of these pods that has any, under its name and without secrets. A container that waits
 * for its restart has those of its last run.
 */
export async function lastLogLines(
  cluster: Cluster,
  namespace: string,
  pods: readonly Pod[],
  secrets: readonly string[],
): Promise<string[]> {
  const logs = pods.filter(shouldRun).flatMap(({ metadata, status = {} }) => {
    const { initContainerStatuses = [], containerStatuses = [] } = status;
    const unfinished = initContainerStatuses.filter(({ ready }) => !ready);
    return [...unfinished, ...containerStatuses].map(async ({ name }) => {
      const path = `/api/v1/namespaces/${namespace}/pods/${metadata.name}/log?container=${name}&tailLines=${readLines}`;
      const log = (await cluster.text(path).catch(() => "")) ?? "";
      const lines = lastDistinct(quotableLines(log, secrets));
      return lines.length === 0
        ? []
        : [`Last log lines of ${name}:`, ...lines.map((line) => `  ${line}`)];
    });
  });
  return (await Promise.all(logs)).flat();
}
