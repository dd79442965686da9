/** The part of a pod that tells whether it is ready, and why not. */
export interface Pod {
  readonly metadata: { readonly name: string; readonly deletionTimestamp?: string };
  readonly status?: {
    readonly phase?: string;
    readonly reason?: string;
    readonly conditions?: readonly Condition[];
    readonly initContainerStatuses?: readonly Container[];
    readonly containerStatuses?: readonly Container[];
  };
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
}

interface Container {
  readonly name: string;
  readonly ready: boolean;
  readonly restartCount?: number;
  readonly state: { readonly waiting?: Reason; readonly terminated?: Ended };
  readonly lastState: { readonly terminated?: Ended };
}

interface Reason {
  readonly reason?: string;
  readonly message?: string;
}

interface Ended {
  readonly exitCode: number;
  readonly reason?: string;
  readonly finishedAt?: string;
}

export const isReady = ({ status }: Pod) =>
  status?.conditions?.some((one) => one.type === "Ready" && one.status === "True") === true;

/** Why a pod is not ready: "web is waiting, ErrImagePull: not found". What a container printed is not in it. */
export function troubleOf({ status = {} }: Pod): string {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status;
  const placed = conditions.find(({ type }) => type === "PodScheduled");
  if (placed?.status !== "True") return placed?.message ?? "is not scheduled yet";
  const containers = [...initContainerStatuses, ...containerStatuses];
  const [first] = containers.flatMap((container) => troubleOfContainer(container) ?? []);
  return first ?? "is not ready";
}

function troubleOfContainer({ name, ready, state, lastState }: Container): string | undefined {
  if (ready) return undefined;
  const ended = state.terminated ?? lastState.terminated;
  if (ended !== undefined && ended.exitCode !== 0) return `${name} exited with ${ended.exitCode}`;
  const { reason, message } = state.waiting ?? {};
  if (reason !== undefined)
    return `${name} is waiting, ${[reason, message].filter(Boolean).join(": ")}`;
  return state.terminated ? undefined : `${name} is running, but not ready`;
}
