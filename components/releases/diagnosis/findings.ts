/** What Kubernetes knows about a pod that is not ready. Pure. */
import type { core, FromApi } from "../../kubernetes/live/api/types";
import {
  containersOf,
  type ContainerStatus,
  isReady,
  type Pod,
} from "../../kubernetes/live/pods/pod";

export type PodEvent = FromApi<core.v1.Event, "involvedObject">;

/**
 * - `pulling`, `starting`: it may well become ready by itself.
 * - `crashed`: it has exited, and is restarted. It may only lack its database.
 * - `stuck`: only a person can help, unless it passes within seconds.
 */
export type Condition = "pulling" | "starting" | "crashed" | "stuck";

/** The field of the inventory that is likely to be wrong. */
export interface Remedy {
  /** "Raise the memory limit" */
  readonly action: string;
  /** Of a container of a release from images. */
  readonly fields: readonly string[];
}

/** One reason why a pod is not ready. */
export interface Finding {
  readonly pod: Pod;
  /** @default absent: the pod as a whole */
  readonly container?: ContainerStatus;
  readonly condition: Condition;
  /** A clause, which may quote a secret: "db exited with 1". */
  readonly cause: string;
  /** @default absent: there is nothing to change yet */
  readonly remedy?: Remedy;
}

type Verdict = Omit<Finding, "pod" | "container">;

/** @param events of the pod's namespace */
export function findingsOf(pod: Pod, events: readonly PodEvent[]): Finding[] {
  if (isReady(pod)) return [];
  if (pod.spec?.nodeName === undefined) return [{ pod, ...unscheduled(pod) }];
  const own = events
    .filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid)
    .sort((left, right) => (left.lastTimestamp ?? "").localeCompare(right.lastTimestamp ?? ""));
  const unready = containersOf(pod).filter(({ ready }) => !ready);
  const findings = unready.flatMap((container) => {
    const path = `{${container.name}}`;
    const its = own.filter(({ involvedObject }) => involvedObject.fieldPath?.endsWith(path));
    const verdict = judgeContainer(pod, container, its);
    return verdict === undefined ? [] : { pod, container, ...verdict };
  });
  return findings.length > 0 ? findings : [{ pod, ...judgePod(pod, own) }];
}

function unscheduled({ metadata, status }: Pod): Verdict {
  const message = status?.conditions?.find(({ type }) => type === "PodScheduled")?.message;
  if (message === undefined)
    return { condition: "starting", cause: `pod ${metadata.name} is not scheduled yet` };
  const cause = `pod ${metadata.name} has no node: ${message.replace(/\.? (no new claims|preemption:).*/, "")}`;
  if (/Insufficient (memory|cpu)/.test(message)) {
    const remedy = { action: "Make room on a node, or ask for less", fields: ["memoryRequest"] };
    return { condition: "stuck", cause, remedy };
  }
  if (!message.includes("nodes are available")) return { condition: "starting", cause };
  const remedy = { action: "Bring back its node, or choose another", fields: ["host"] };
  return { condition: "starting", cause, remedy };
}

/** None of its containers has been started. */
function judgePod(pod: Pod, events: readonly PodEvent[]): Verdict {
  const { reason, message = "" } = events.at(-1) ?? {};
  if (message.includes("hostPath type check failed")) {
    const cause = `${pod.spec?.nodeName} lacks a device or folder: ${message.split("failed: ").at(-1)}`;
    const remedy = { action: "Connect it, or correct its path", fields: ["devices", "volumes"] };
    return { condition: "stuck", cause, remedy };
  }
  if (reason?.startsWith("Failed") && reason !== "FailedScheduling")
    return {
      condition: "starting",
      cause: `pod ${pod.metadata.name} cannot start yet: ${message}`,
    };
  const hasRun = containersOf(pod).some(({ state }) => state.running);
  const cause = hasRun
    ? `${pod.spec?.nodeName} does not report pod ${pod.metadata.name} as ready`
    : `pod ${pod.metadata.name} is starting`;
  return { condition: "starting", cause };
}

/** @returns undefined if it only waits for its turn */
function judgeContainer(
  pod: Pod,
  container: ContainerStatus,
  events: readonly PodEvent[],
): Verdict | undefined {
  const { name, state, lastState, restartCount = 0 } = container;
  if (state.running) return judgeRunning(pod, name, events);
  const { reason = "", message = "" } = state.waiting ?? {};
  if (/Image/.test(reason)) return judgePull(name, reason, message, events);
  if (reason.startsWith("Create"))
    return {
      condition: "stuck",
      cause: `${name} cannot be created: ${message}`,
      remedy: { action: "Correct what it is started with", fields: ["entrypoint", "command"] },
    };
  const exit = state.terminated ?? lastState.terminated;
  if (exit !== undefined)
    return exit.exitCode === 0 && restartCount === 0 ? undefined : judgeExit(pod, name, exit);
  if (events.at(-1)?.reason !== "Pulling") return undefined;
  return { condition: "pulling", cause: `the image of ${name} is being pulled` };
}

/** What a registry answers if no retry will help. */
const refusedPull =
  /not found|unauthorized|denied|forbidden|authorization failed|no match for platform/i;

function judgePull(
  name: string,
  reason: string,
  message: string,
  events: readonly PodEvent[],
): Verdict {
  const failure = events.findLast((event) => event.message?.startsWith("Failed to pull"))?.message;
  const text = (failure ?? message).replace(/.*failed to pull and unpack image "[^"]*": /, "");
  const isRefused = reason === "InvalidImageName" || refusedPull.test(text);
  return {
    condition: isRefused ? "stuck" : "starting",
    cause: `the image of ${name} cannot be pulled: ${text}`,
    remedy: { action: "Check the registry and its login, or correct the image", fields: ["image"] },
  };
}

function judgeExit(
  pod: Pod,
  name: string,
  { exitCode, reason, message = "" }: NonNullable<ContainerStatus["state"]["terminated"]>,
): Verdict {
  if (reason === "OOMKilled") {
    const limit = specOf(pod, name)?.resources?.limits?.["memory"];
    return {
      condition: "crashed",
      cause: `${name} was killed for lack of memory${limit ? `, at its limit of ${limit}` : ""}`,
      remedy: { action: "Raise the memory limit", fields: ["memory"] },
    };
  }
  if (reason === "StartError") return judgeStartError(pod, name, message);
  const remedy =
    exitCode === 0
      ? { action: "Keep it in the foreground, or make it a job", fields: ["command", "schedule"] }
      : { action: "Look for a wrong setting", fields: ["environment", "command", "files"] };
  return { condition: "crashed", cause: `${name} exited with ${exitCode}`, remedy };
}

/** @param message the container runtime's. The container has not run, so it has no log. */
function judgeStartError(pod: Pod, name: string, message: string): Verdict {
  const reason = message.replace(/.*(during container init|container process): /, "");
  const [, source, target] =
    /error mounting "(.*?)" to rootfs at "(.*?)".*not a directory/.exec(reason) ?? [];
  if (source !== undefined)
    return {
      condition: "stuck",
      cause: `${name} cannot start: of ${source} on ${pod.spec?.nodeName} and ${target} in its image, one is a folder and the other a file`,
      remedy: { action: "Put the right kind there, or correct the `path`", fields: ["volumes"] },
    };
  return {
    condition: "stuck",
    cause: `${name} cannot start: ${reason}`,
    remedy: reason.includes("error mounting")
      ? { action: "Correct the mount", fields: ["volumes", "files"] }
      : { action: "Correct what it is started with", fields: ["entrypoint", "command"] },
  };
}

function judgeRunning(pod: Pod, name: string, events: readonly PodEvent[]): Verdict {
  const init = pod.spec?.initContainers?.find((container) => container.name === name);
  if (init === undefined ? !keepsRunning(pod) : init.restartPolicy === undefined)
    return { condition: "starting", cause: `${name} is still working` };
  const failure = events.findLast(({ reason }) => reason === "Unhealthy")?.message?.trim();
  if (failure === undefined)
    return { condition: "starting", cause: `${name} is running, but not ready` };
  const port = probedPortOf(pod, name);
  if (port !== undefined && failure.includes("connection refused"))
    return {
      condition: "starting",
      cause: `${name} is running, but does not accept connections on port ${port} yet`,
    };
  return {
    condition: "starting",
    cause: `${name} is running, but not ready: ${failure.replace(/probe failed: [^]*\n/, "probe failed: ")}`,
    remedy: { action: "If it does work, correct the check", fields: ["healthcheck"] },
  };
}

/** Unlike the pod of a Job. */
export const keepsRunning = ({ spec }: Pod) => (spec?.restartPolicy ?? "Always") === "Always";

export const specOf = ({ spec }: Pod, container: string) =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].find(
    ({ name }) => name === container,
  );

/**
 * The port on which the kubelet asks a container whether it is ready; undefined if it uses none.
 */
export function probedPortOf(pod: Pod, container: string): number | undefined {
  const { readinessProbe, startupProbe, ports = [] } = specOf(pod, container) ?? {};
  const probe = readinessProbe ?? startupProbe;
  const port = (probe?.tcpSocket ?? probe?.httpGet)?.port;
  return typeof port === "string" ? ports.find(({ name }) => name === port)?.containerPort : port;
}
