/**
 * Which archives `backup prune` deletes. components/data/lifecycle/croft_lifecycle/archives.py
 * describes their names.
 */
import { findMark, parseComment } from "../../components/data/backups/live/archive-comment";
import { isOfHost, releaseSeries } from "../../components/data/backups/live/places";

export interface SurveyedArchive {
  readonly name: string;
  readonly time: string;
  readonly comment: string;
}

export interface SurveyedRepository {
  /** The name of the host that writes to it. */
  readonly host: string;
  readonly id: string;
  /** Oldest first. */
  readonly archives: readonly SurveyedArchive[];
  /** The names of those that `keep` does not keep. */
  readonly expired: readonly string[];
  /** The names of the host's notes that say that a backup has shrunk: "host", "release@wiki". */
  readonly shrunk: readonly string[];
  /** The name of the last archive with a snapshot of the cluster, or "". */
  readonly lastSnapshot: string;
}

export interface PrunePlan {
  /** The backups that go, and why expired ones stay. */
  readonly lines: readonly string[];
  readonly backups: readonly string[];
  /** Drafts, checkpoints, and parts of no remaining backup. */
  readonly leftovers: readonly string[];
}

const isUnfinished = (name: string) =>
  name.startsWith(`${releaseSeries}_`) || /\.checkpoint(\.\d+)?$/.test(name);

/** "host" or "release@wiki" for a backup, and undefined for any other archive. */
function seriesOf(name: string): string | undefined {
  if (isUnfinished(name)) return undefined;
  return isOfHost(name) ? "host" : /^release@[^_@]+(?=@)/.exec(name)?.[0];
}

const seriesIn = (archives: readonly SurveyedArchive[]) => [
  ...new Set(archives.flatMap(({ name }) => seriesOf(name) ?? [])),
];

/**
 * Borg's pattern for each series, as at night. None matches `@kept`, a rollback's backup or the
 * state.
 */
export const patternsOf = (archives: readonly SurveyedArchive[]): string[] =>
  seriesIn(archives).map((series) => (series === "host" ? "{hostname}-*" : `${series}@*Z`));

function planSeries(series: string, repository: SurveyedRepository) {
  const { host, archives, expired, shrunk, lastSnapshot } = repository;
  const title = series === "host" ? host : series.replace("@", " ");
  const all = archives.filter(({ name }) => seriesOf(name) === series);
  const old = all.filter(({ name }) => expired.includes(name));
  if (old.length > 0 && (shrunk.includes(series) || findMark("shrunk", all.at(-1)!.name, archives)))
    return { backups: [], lines: [`${title}: all backups stay, since the last one has shrunk.`] };
  const lastClean = all.findLast(({ name, comment }) =>
    series === "host"
      ? name === lastSnapshot
      : !parseComment(comment).problem &&
        !findMark("incomplete", name, archives) &&
        !findMark("unclean", name, archives),
  );
  return {
    backups: old.filter((archive) => archive !== lastClean).map(({ name }) => name),
    lines: old.map(
      (archive) =>
        `${title}: the backup of ${archive.time} ${archive === lastClean ? "stays, since it is the last clean one" : "is deleted"}.`,
    ),
  };
}

/** @returns a plan for each repository */
export function planPrune(repositories: readonly SurveyedRepository[]): PrunePlan[] {
  const plans = repositories.map((repository) => {
    const all = seriesIn(repository.archives).map((series) => planSeries(series, repository));
    return {
      lines: all.flatMap(({ lines }) => lines),
      backups: all.flatMap(({ backups }) => backups),
    };
  });
  const isUnusedPart = (part: string) => {
    const [, series, time, id] = /^(release@[^_@]+)_[^@]+@([^@]+)@(\w{8})$/.exec(part) ?? [];
    // The backup may be in a repository that was not read.
    const main = repositories.findIndex((repository) => repository.id.slice(0, 8) === id);
    return (
      main >= 0 &&
      repositories[main]!.archives.filter(({ name }) => name.startsWith(`${series}@${time}`)).every(
        ({ name }) => plans[main]!.backups.includes(name),
      )
    );
  };
  return plans.map((plan, at) => ({
    ...plan,
    leftovers: repositories[at]!.archives.map(({ name }) => name).filter(
      (name) => isUnfinished(name) || isUnusedPart(name),
    ),
  }));
}
