import type { core, FromApi, Metadata } from "../api/types";

/** The part of a pod that shows whether it is ready, and why not. */
export interface Pod {
  readonly metadata: Metadata;
  readonly spec?: FromApi<core.v1.PodSpec>;
  readonly status?: FromApi<Pick<core.v1.PodStatus, "phase" | "reason" | "message" | "podIP">> & {
    readonly conditions?: readonly FromApi<core.v1.PodCondition, "type" | "status">[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export type ContainerStatus = FromApi<
  Omit<core.v1.ContainerStatus, "state" | "lastState">,
  "name" | "ready"
> & {
  readonly state: ContainerState;
  readonly lastState: ContainerState;
};

type ContainerState = FromApi<Omit<core.v1.ContainerState, "terminated">> & {
  readonly terminated?: FromApi<core.v1.ContainerStateTerminated, "exitCode">;
};

/** The statuses of a pod's containers, in the order in which they start. */
export const containersOf = ({ status }: Pod): ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const isReady = ({ status }: Pod) =>
  status?.conditions?.some(
    (condition) => condition.type === "Ready" && condition.status === "True",
  ) === true;

/**
 * Why a pod is not ready: "web is waiting, ErrImagePull: not found". It never includes a
 * container's output.
 */
export function troubleOf(pod: Pod): string {
  const { conditions = [] } = pod.status ?? {};
  const placed = conditions.find(({ type }) => type === "PodScheduled");
  if (placed?.status !== "True") return placed?.message ?? "is not scheduled yet";
  const [first] = containersOf(pod).flatMap((container) => troubleOfContainer(container) ?? []);
  return first ?? "is not ready";
}

function troubleOfContainer({
  name,
  ready,
  state,
  lastState,
}: ContainerStatus): string | undefined {
  if (ready) return undefined;
  const ended = state.terminated ?? lastState.terminated;
  if (ended !== undefined && ended.exitCode !== 0) return `${name} exited with ${ended.exitCode}`;
  const { reason, message } = state.waiting ?? {};
  if (reason !== undefined)
    return `${name} is waiting, ${[reason, message].filter(Boolean).join(": ")}`;
  return state.terminated ? undefined : `${name} is running, but not ready`;
}

/** Whether a pod is meant to be running: it has not finished, and is not being deleted. */
export const shouldRun = ({ metadata, status }: Pod): boolean =>
  !metadata.deletionTimestamp && status?.phase !== "Succeeded" && status?.phase !== "Failed";

export const isUnready = (pod: Pod): boolean => shouldRun(pod) && !isReady(pod);

/** How long a pod may take to become ready, after its creation or after a restart. */
const STARTUP_SECONDS = 60;

/**
 * Whether a pod has been unready for longer than a start takes. A container in a crash loop may be
 * ready for a moment at each restart, so a back-off of 40 seconds or more counts too.
 */
export function isFailing(pod: Pod, now: Date): boolean {
  if (!isUnready(pod)) return false;
  const { conditions = [] } = pod.status ?? {};
  const since =
    conditions.find(({ type }) => type === "Ready")?.lastTransitionTime ??
    pod.metadata.creationTimestamp;
  return (
    now.getTime() - Date.parse(since ?? "") > STARTUP_SECONDS * 1000 ||
    containersOf(pod).some(({ state }) =>
      /back-off ([4-9]\ds|\d+m)/.test(state.waiting?.message ?? ""),
    )
  );
}

/**
 * Whether a pod has exited with an error for good. A node's shutdown leaves its pods in that phase
 * too, beside their successors.
 */
export const hasFailed = ({ metadata, status }: Pod): boolean =>
  !metadata.deletionTimestamp &&
  status?.phase === "Failed" &&
  !["Terminated", "NodeShutdown"].includes(status.reason ?? "");

/** How many failing pods a message describes. The others mostly have the same problem. */
export const maxListedPods = 3;
