import { setTimeout as pause } from "node:timers/promises";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { Metadata } from "../../kubernetes/live/api/types";
import { isReady, type Pod } from "../../kubernetes/live/pods/pod";
import { defaultStopSeconds } from "../../kubernetes/live/pods/stopping";
import type { Release } from "../schema";

/**
 * How long a run waits for the pods of a release: its `timeout`, or else five minutes plus any
 * extra time that its old pods have to stop.
 */
export function helmSecondsOf(
  release: Pick<Release, "programs" | "timeoutSeconds"> | undefined,
): number {
  const longer = release?.programs?.map(({ stopSeconds }) => stopSeconds - defaultStopSeconds);
  return release?.timeoutSeconds ?? 300 + Math.max(0, ...(longer ?? []));
}

/** How long a release may take while its images are being pulled. */
export const pullTimeoutSeconds = 1800;
/** A pull that has taken less than this is not why Helm timed out. */
const slowSeconds = 60;

/**
 * What a kubelet reports about a container: its reason is "Pulling", and then "Pulled" or "Failed".
 */
interface ContainerEvent {
  readonly reason: string;
  readonly lastTimestamp: string | null;
  readonly involvedObject: { readonly uid: string; readonly fieldPath?: string };
}

/** The pull of one container's image, in milliseconds since 1970. */
interface Pull {
  readonly pod: string;
  readonly began: number;
  /** Undefined while it is in progress. */
  readonly ended: number | undefined;
}

/**
 * Gives a release more time if Helm timed out waiting for images. Helm has one timeout for all
 * causes; with a longer one, a misspelled image or a crashing container would block the run just as
 * long.
 */
export class SlowImages {
  private deadline: number | undefined;

  constructor(
    private readonly namespace: string,
    private readonly helmSeconds: number,
    private readonly progress: (text: string) => void,
    private readonly intervalSeconds = 5,
  ) {}

  /**
   * After Helm has failed: waits until the images are pulled, and returns whether Helm should be
   * retried.
   */
  async shouldRetry(api: KubernetesApi): Promise<boolean> {
    // A pull that finished before Helm's latest attempt does not justify a retry.
    const since = Date.now() - this.helmSeconds * 1000;
    this.deadline ??= since + pullTimeoutSeconds * 1000;
    for (let waited = false; Date.now() < this.deadline; waited = true) {
      const pulls = await pullsIn(api, this.namespace);
      const pods = pulls.filter(({ ended }) => ended === undefined).map(({ pod }) => pod);
      if (pods.length === 0)
        return (
          waited ||
          pulls.some(({ began, ended }) => ended! - Math.max(began, since) > slowSeconds * 1000)
        );
      const minutes = Math.ceil((this.deadline - Date.now()) / 60_000);
      this.progress(`pulling the images of ${pods.join(", ")}, for at most ${minutes} min more`);
      await pause(this.intervalSeconds * 1000);
    }
    return false;
  }
}

/** The pulls for pods that are not ready, without those of containers that have had a failure. */
async function pullsIn(api: KubernetesApi, namespace: string): Promise<Pull[]> {
  const list = <T>(what: string) => api.list<T>(`/api/v1/namespaces/${namespace}/${what}`);
  const [pods, events] = await Promise.all([
    list<Pod & { readonly metadata: Metadata<"uid"> }>("pods"),
    list<ContainerEvent>("events"),
  ]);
  return pods
    .filter((pod) => !isReady(pod))
    .flatMap(({ metadata: { name, uid } }) => {
      const own = events.filter(({ involvedObject }) => involvedObject.uid === uid);
      const containers = new Set(own.map(({ involvedObject }) => involvedObject.fieldPath));
      return [...containers].flatMap((container) => {
        const [began, ended, failed] = ["Pulling", "Pulled", "Failed"].map((reason) => {
          const time = own.find(
            (event) => event.reason === reason && event.involvedObject.fieldPath === container,
          )?.lastTimestamp;
          return time ? Date.parse(time) : undefined;
        });
        return began === undefined || failed !== undefined ? [] : [{ pod: name, began, ended }];
      });
    });
}
