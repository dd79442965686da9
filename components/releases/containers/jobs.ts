import type { Container } from "./containers";
import { parseSchedule, type Schedule } from "./schedule";
import type { Release } from "../schema";

/** A container with a `schedule`. Its CronJob has its name. */
export interface ScheduledJob {
  readonly namespace: string;
  readonly name: string;
  readonly schedule: Schedule;
}

/** The jobs of these releases, except those that `replicas: 0` has paused. */
export function scheduledJobs(releases: readonly Release[]): ScheduledJob[] {
  return releases.flatMap(({ namespace, programs = [] }) =>
    programs.flatMap(({ name, schedule, replicas }) =>
      schedule === undefined || replicas === 0
        ? []
        : { namespace, name, schedule: parseSchedule(schedule) as Schedule },
    ),
  );
}

/** Whether a container is a job, or an init container of one. @param all the containers of its release */
export function runsOnSchedule({ pod }: Container, all: readonly Container[]): boolean {
  return all.some(({ name, schedule }) => name === pod && schedule !== undefined);
}

/** The names of the pods that keep running, and mount a claim of these containers. */
export function podsSharingClaims(
  members: readonly Container[],
  all: readonly Container[],
): string[] {
  const claimsOf = ({ volumes }: Container) =>
    volumes.flatMap((one) => ("claim" in one ? one.claim : []));
  const claims = members.flatMap(claimsOf);
  const pods = all
    .filter((one) => !runsOnSchedule(one, all))
    .filter((one) => claimsOf(one).some((claim) => claims.includes(claim)))
    .map(({ pod }) => pod);
  return all.flatMap(({ name, replicas }) => (pods.includes(name) && replicas > 0 ? name : []));
}
