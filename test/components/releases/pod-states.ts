/** Pods as the API has them. applications/failures has those of a real kubelet. */
import type { Pod } from "#components/kubernetes/live/pods/pod";

/** Of the cluster, in milliseconds since 1970. */
export const timeAt = (second: number) => Date.UTC(2027, 0, 1) + second * 1000;
const stampAt = (second: number) => new Date(timeAt(second)).toISOString();

export const running = (second = 0) => ({ state: { running: { startedAt: stampAt(second) } } });
export const ready = (second = 0) => ({ ...running(second), ready: true });
export const waiting = (reason: string, message = "") => ({
  state: { waiting: { reason, message } },
});
/** It waits for its next restart. @param second when its last run began */
export const exited = (restartCount: number, second = 0, more: object = {}) => ({
  ...waiting("CrashLoopBackOff"),
  restartCount,
  lastState: { terminated: { exitCode: 1, startedAt: stampAt(second), ...more } },
});

export const probed = { readinessProbe: { tcpSocket: { port: 3000 } } };

/** With one container of its own name. @param readySecond when it has become ready, if it is */
export function podOf(name: string, status: object, spec: object = probed, readySecond = 0): Pod {
  const container = { name, ready: false, containerID: name, lastState: {}, state: {}, ...status };
  const isReady = container.ready ? "True" : "False";
  return {
    metadata: { name: `${name}-1`, namespace: "wiki", uid: name },
    spec: { nodeName: "nuc", containers: [{ name, ...spec }] },
    status: {
      conditions: [{ type: "Ready", status: isReady, lastTransitionTime: stampAt(readySecond) }],
      containerStatuses: [container],
    },
  };
}

/** @param container absent: it is about the pod */
export const eventOf = (pod: string, reason: string, message: string, container?: string) => ({
  reason,
  message,
  involvedObject: { uid: pod, ...(container && { fieldPath: `spec.containers{${container}}` }) },
});
