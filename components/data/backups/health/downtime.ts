import type { Problem, Survey } from "#components/common/health-topic";
import { command } from "#inventory/suggest";
import { declaredMode } from "../../volumes/backup-modes";
import { databaseAt } from "../../volumes/database-folders";
import { volumeNamed } from "../../volumes/model";
import { duration } from "#components/common/units";
import { shown } from "#inventory/one-line";
import { releaseBackupFacts } from "../../volumes/health/volume-list";
import { releaseSeries } from "../live/places";
import { parseSizeNote } from "../live/sizes";
import { planReleaseBackups } from "../plan-releases";

const LONG_SECONDS = 60;

/**
 * The releases that their backup has paused or stopped for long, if they have a volume that could
 * be copied while they run.
 */
export function longStops(survey: Survey): Problem[] {
  const { site, stack } = survey;
  const facts = releaseBackupFacts(survey) ?? {};
  return site.releases.flatMap(({ name, programs }) => {
    const seconds = Number(facts[`downtime:${name}`] ?? 0);
    const volumes = programs?.flatMap((container) => container.volumes);
    const mayBeLive = (key: string) => {
      const mounts = volumes?.filter(
        (volume) => ("path" in volume ? volume.path : volume.claim) === key,
      );
      return mounts?.length !== 0 && !mounts?.some(({ mountPath }) => databaseAt(mountPath));
    };
    const modeOf = (key: string) =>
      declaredMode(site, name, key) ?? volumeNamed(site, { name }, key)?.coverage;
    const keys = parseSizeNote(facts[`sizes:${releaseSeries}${name}`])
      .sort((a, b) => b.bytes - a.bytes)
      .map(({ part }) => (part.startsWith("/") ? part : part.slice(part.indexOf("/") + 1)))
      .filter((key) => !["live", "none"].includes(modeOf(key) ?? "") && mayBeLive(key))
      .map(shown);
    if (!(seconds > LONG_SECONDS) || keys.length === 0) return [];
    return {
      subject: `release ${name}`,
      problem: `its last backup has paused or stopped it for ${duration(seconds)}`,
      advice:
        `If ${keys.join(" or ")} holds no database, it can be copied while the release runs: add a line like ` +
        `\`${keys[0]}: live\` to \`backups.releases.${name}.volumes\`, and run \`npx croft up --stack ${stack}\` (docs/guides/backups.md#large-volumes).`,
    };
  });
}

/**
 * What the notes of `croft drill` say: when each release last passed, which has failed since, and
 * which has a copy.
 */
export function drillsOf(survey: Survey) {
  const facts = releaseBackupFacts(survey) ?? {};
  const releases = planReleaseBackups(survey.site)?.releases.map(({ name }) => name) ?? [];
  const passed = releases.flatMap((name) => {
    const time = facts[`drilled:${name}`];
    if (time === undefined) return [];
    return `${name} ${duration(survey.now.getTime() / 1000 - Number(time))} ago`;
  });
  const having = (fact: string, describe: (text: string, again: string) => [string, string]) =>
    releases.flatMap((name): Problem[] => {
      const text = facts[`${fact}:${name}`];
      if (text === undefined) return [];
      const [problem, advice] = describe(
        text,
        `\`${command("drill", `${name} --stack ${survey.stack}`)}\``,
      );
      return [{ subject: `release ${name}`, problem, advice }];
    });
  return {
    summary: passed.length === 0 ? "" : `; last drill passed: ${passed.join(", ")}`,
    problems: having("drill_failed", (text, again) => [
      `its last drill has failed: ${text}`,
      `Its backup may be of no use. Remove the cause, make a new backup, and run ${again}.`,
    ]),
    notes: having("drill_copy", (_, again) => [
      "a drill is running, or was interrupted and has left its copy",
      `If none is running, ${again} removes the copy.`,
    ]),
  };
}
