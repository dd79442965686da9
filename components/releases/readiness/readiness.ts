import { databaseAt } from "../../data/volumes/database-folders";
import { containersOf, isReady, type Pod } from "../../kubernetes/live/pods/pod";
import { hasFailed } from "../diagnosis/diagnose";
import { type Finding, findingsOf, keepsRunning, specOf } from "../diagnosis/findings";
import { isComplete, type Rollout } from "./rollout";

/** A container without a probe is ready until it crashes, so it has to run this long. */
const steadySeconds = 5;
/** How long a database without a probe is assumed to be starting. */
const databaseSeconds = 60;
/** A container is restarted at once, and again after ten seconds. */
const certainRestarts = 2;
/** The kubelet and the scheduler report errors that pass when their caches have caught up. */
const stuckSeconds = 10;

export interface Assessment {
  readonly outcome: "ready" | "waiting" | "failed";
  /** Whether it has a container that another one may be waiting for. */
  readonly isStarting: boolean;
}

/**
 * Assesses the successive states of one rollout. It reads no clock but the one that it is given.
 */
export class Readiness {
  /** When a run of a container, or a finding, was first seen. */
  private readonly seen = new Map<string, number>();
  /** By container, the number of its last run that has overlapped the start of another one. */
  private readonly excused = new Map<string, number>();

  /**
   * @param isOtherStarting whether another release of this run is starting
   * @param now in milliseconds since 1970
   */
  assess(
    rollout: Rollout,
    findings: readonly Finding[],
    isOtherStarting: boolean,
    now: number,
  ): Assessment {
    if (rollout.failures.length > 0) return { outcome: "failed", isStarting: false };
    const unprobed = rollout.pods.flatMap((pod) => this.unprobedIn(pod, now));
    if (isComplete(rollout) && unprobed.every(({ seconds }) => seconds >= steadySeconds))
      return { outcome: "ready", isStarting: false };
    const starting = [
      ...rollout.missing,
      ...findings
        .filter(({ condition }) => condition === "pulling" || condition === "starting")
        .map(({ pod, container }) => keyOf(pod, container?.name)),
      ...unprobed.filter(isYoung).map(({ key }) => key),
    ];
    const isExcused =
      isOtherStarting || rollout.neighbours.some((pod) => this.isStarting(pod, now));
    for (const pod of rollout.pods)
      for (const { name, restartCount = 0 } of containersOf(pod)) {
        const key = keyOf(pod, name);
        if (isExcused || starting.some((other) => other !== key && other !== keyOf(pod)))
          this.excused.set(key, restartCount);
      }
    // Each is looked at, so that its time counts from now.
    const certain = findings.filter((finding) => this.isCertain(finding, rollout, now));
    return { outcome: certain.length > 0 ? "failed" : "waiting", isStarting: starting.length > 0 };
  }

  /** An operator may prepare a database with a Job. */
  private isStarting(neighbour: Pod, now: number): boolean {
    if (!isReady(neighbour)) return !findingsOf(neighbour, []).some(hasFailed);
    return !keepsRunning(neighbour) || this.unprobedIn(neighbour, now).some(isYoung);
  }

  private isCertain({ pod, container, condition }: Finding, rollout: Rollout, now: number) {
    const key = keyOf(pod, container?.name);
    if (condition === "stuck")
      return !rollout.isStopping && this.secondsSinceSeen(key, now) >= stuckSeconds;
    if (condition !== "crashed" || container === undefined) return false;
    const { name, restartCount = 0, state, lastState } = container;
    const { reason, startedAt = "" } = state.terminated ?? lastState.terminated ?? {};
    if (restartCount < certainRestarts) return false;
    // An application may be waiting for this one, and would excuse it for ever.
    if (reason === "OOMKilled" || isDatabase(pod, name)) return true;
    const others = [...rollout.pods, ...rollout.neighbours].filter(isReady);
    // The API's timestamps sort as text.
    const hasSeenAll = others.every((other) => readySince(other) <= startedAt);
    return hasSeenAll && restartCount > (this.excused.get(key) ?? -1);
  }

  private unprobedIn(pod: Pod, now: number) {
    return containersOf(pod).flatMap(({ name, state, containerID = "", ready }) => {
      if (!ready || state.running === undefined || specOf(pod, name)?.readinessProbe) return [];
      const age = (now - Date.parse(state.running.startedAt ?? "")) / 1000 || 0;
      // The node's clock may be ahead.
      const seconds = Math.max(age, this.secondsSinceSeen(containerID, now));
      return { key: keyOf(pod, name), seconds, isDatabase: isDatabase(pod, name) };
    });
  }

  private secondsSinceSeen(key: string, now: number): number {
    if (!this.seen.has(key)) this.seen.set(key, now);
    return (now - this.seen.get(key)!) / 1000;
  }
}

const isYoung = ({ seconds, isDatabase }: { seconds: number; isDatabase: boolean }) =>
  seconds < (isDatabase ? databaseSeconds : steadySeconds);

const keyOf = ({ metadata }: Pod, container = "") => `${metadata.name}/${container}`;

const readySince = ({ status }: Pod) =>
  status?.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime ?? "";

const isDatabase = (pod: Pod, container: string) =>
  specOf(pod, container)?.volumeMounts?.some(({ mountPath = "" }) => databaseAt(mountPath)) ===
  true;
