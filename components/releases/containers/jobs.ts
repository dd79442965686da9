import type { Container } from "./containers";
import { parseSchedule, type Schedule } from "./schedule";
import type { Release } from "../schema";

/** A container with a `schedule`, whose CronJob has its name, or a CronJob of a chart. */
export interface ScheduledJob {
  readonly namespace: string;
  readonly name: string;
  readonly schedule: Schedule;
}

/** The jobs of these releases, except those that `replicas: 0` has paused. */
export function scheduledJobs(releases: readonly Release[]): ScheduledJob[] {
  return releases.flatMap(({ namespace, programs = [], rendering }) => {
    const declared = [
      ...programs.flatMap(({ name, schedule, replicas }) =>
        schedule === undefined || replicas === 0 ? [] : { name, schedule },
      ),
      ...(rendering?.facts?.cronJobs ?? []),
    ];
    return declared.flatMap((job) => {
      const schedule = parseSchedule(job.schedule);
      return typeof schedule === "string" ? [] : { namespace, ...job, schedule };
    });
  });
}

/**
 * Whether a container is a job, or an init container of one.
 * @param all the containers of its release
 */
export function runsOnSchedule({ pod }: Container, all: readonly Container[]): boolean {
  return all.some(({ name, schedule }) => name === pod && schedule !== undefined);
}

/** The names of the pods that keep running, and mount a claim of these containers. */
export function podsSharingClaims(
  members: readonly Container[],
  all: readonly Container[],
): string[] {
  const claimsOf = ({ volumes }: Container) =>
    volumes.flatMap((volume) => ("claim" in volume ? volume.claim : []));
  const claims = members.flatMap(claimsOf);
  const pods = all
    .filter((container) => !runsOnSchedule(container, all))
    .filter((container) => claimsOf(container).some((claim) => claims.includes(claim)))
    .map(({ pod }) => pod);
  return all.flatMap(({ name, replicas }) => (pods.includes(name) && replicas > 0 ? name : []));
}
