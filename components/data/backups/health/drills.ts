import type { Problem, Survey } from "#components/common/health-topic";
import { duration } from "#components/common/units";
import { command } from "#inventory/suggest";
import { releaseBackupFacts } from "../../volumes/health/volume-list";
import { planReleaseBackups } from "../plan-releases";

/** What the notes of `croft drill` say: when each release last passed, which has failed since, and which has a copy. */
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
