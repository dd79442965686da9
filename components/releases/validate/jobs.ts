import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { type DraftContainer, found } from "./drafts";
import { isGuest, podMembers, strayFindings } from "./pods";

/** Kubernetes appends eleven characters for the name of each run, which must be a label value. */
const longestName = 52;

const isJob = ({ config }: DraftContainer) => config.schedule !== undefined;

/** Faults of a container with a `schedule`. */
export function jobFindings(
  draft: Draft,
  job: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  if (!isJob(job) || isGuest(job)) return [];
  const { name, path, config } = job;
  return [
    // Longer names are refused for every container.
    ...found(
      path,
      name.length === longestName + 1 &&
        `has more than ${longestName} characters, the limit of a container with a \`schedule\`; shorten it`,
    ),
    ...strayFindings(
      job,
      ["ports", "healthcheck", "liveness"],
      "is not for a container with a `schedule`, which runs to completion",
    ),
    ...found(
      [...path, "replicas"],
      (config.replicas ?? 1) > 1 && "must be 0 or 1, since runs do not overlap; remove this",
    ),
    ...placementFindings(draft, job, all),
  ];
}

/**
 * A job runs on the node of the running containers whose volumes it shares. It can follow one pod
 * to any node, but several pods, or one with a `host` and its taints, need the same `host`. Local
 * volumes have this rule by themselves.
 */
function placementFindings(
  { hosts, isRefused }: Draft,
  job: DraftContainer,
  all: readonly DraftContainer[],
): Finding[] {
  const workers = hosts.filter(({ roles }) => roles.includes("worker")).map(({ name }) => name);
  const sharedVolumes = (leader: DraftContainer) =>
    podMembers(leader, all)
      .flatMap(({ config }) => Object.values(config.volumes ?? {}))
      .flatMap((volume) => (typeof volume === "object" && !volume.local && volume.name) || []);
  const own = sharedVolumes(job);
  const partners = all.filter(
    (other) =>
      other.release === job.release &&
      !isJob(other) &&
      !isGuest(other) &&
      sharedVolumes(other).some((name) => own.includes(name)),
  );
  const group = [...partners, job];
  const named = group.find(({ config }) => config.host !== undefined)?.config.host;
  const wanted = named ?? (partners.length > 1 ? workers[0] : undefined);
  if (workers.length < 2 || wanted === undefined || !workers.includes(wanted)) return [];
  const why = `${job.name} shares a volume with ${partners.map(({ name }) => name).join(" and ")}, so they run on one node`;
  return group.flatMap(({ path, config: { host } }) =>
    found(
      [...path, "host"],
      host !== wanted &&
        !isRefused([...path, "host"]) &&
        `${why}; write a line like \`host: ${wanted}\``,
    ),
  );
}
