/**
 * What `status` says about scheduled jobs. That a cluster answers like this is shown in
 * test/lab/applications/library-and-jobs.test.ts.
 */
import { expect, test } from "vitest";
import { jobsTopic } from "#components/releases/health/jobs";
import { siteOf, stackDocument } from "../../support/stacks";
import { answer, conditions, now, objects, surveyOf } from "./answers";

const site = siteOf({
  ...stackDocument("lab"),
  releases: {
    tidy: { image: "a:1", schedule: "* * * * *" },
    paused: { image: "a:1", schedule: "* * * * *", replicas: 0 },
  },
});

const ago = (minutes: number) => new Date((now - (now % 60) - minutes * 60) * 1000).toISOString();
const cronJob = (minutes: number, suspend = false) =>
  `CronJob|tidy|tidy|${ago(9999)}||${suspend}|${JSON.stringify({ lastScheduleTime: ago(minutes) })}`;
const run = (minutes: number, type?: string) => {
  const status = type ? { conditions: [{ type, status: "True", message: "out of time" }] } : {};
  return `Job|tidy|tidy-${minutes}|${ago(minutes)}|tidy|false|${JSON.stringify(status)}`;
};
const failedPod = `Pod|tidy|tidy-3-x|${ago(3)}||node3||Job|tidy-3-|${JSON.stringify({
  phase: "Failed",
  conditions: conditions("PodScheduled"),
  containerStatuses: [
    { name: "tidy", ready: false, state: { terminated: { exitCode: 7 } }, lastState: {} },
  ],
})}`;

const verdict = (listed: string[]) =>
  jobsTopic.evaluate(
    surveyOf(
      { all: { jobs: answer({ jobs: listed.join("\n") }), cluster: objects(failedPod) } },
      site,
    ),
  );

const missed = "a run that was due 19 minutes ago has not started";

test.each<[string, string[], string[]]>([
  ["is on time", [cronJob(1), run(1, "Complete")], []],
  ["is held by a backup for a while", [cronJob(14, true)], []],
  ["has recovered", [cronJob(1), run(1, "Complete"), run(3, "Failed")], []],
  [
    "has failed, and runs again",
    [cronJob(1), run(1), run(3, "Failed"), run(4, "Complete")],
    ["its run of 3 minutes ago has failed: tidy exited with 7"],
  ],
  [
    "has failed without a pod",
    [cronJob(5), run(5, "Failed")],
    ["its run of 5 minutes ago has failed: out of time"],
  ],
  ["is not started", [cronJob(20)], [missed]],
  ["has never run", [`CronJob|tidy|tidy|${ago(20)}||false|{}`], [missed]],
  ["hangs", [cronJob(20), run(20)], [`${missed}, since the one before has not ended`]],
  ["is left suspended", [cronJob(20, true)], [`${missed}, since the job is suspended`]],
  ["is not installed", [], ["has no CronJob"]],
])("a job that %s", (_, listed, expected) => {
  const { summary, problems } = verdict(listed);
  expect(problems.map(({ subject, problem }) => `${subject}: ${problem}`)).toEqual(
    expected.map((problem) => `job tidy/tidy: ${problem}`),
  );
  expect(summary).toBe(`${1 - expected.length} of 1 scheduled job on time and without a failure`);
});

test("without an answer, the jobs' state is unknown", () =>
  expect(jobsTopic.evaluate(surveyOf({}, site))).toEqual({ summary: undefined, problems: [] }));
