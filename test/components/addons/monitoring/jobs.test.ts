/** From the API's objects to the alerts about scheduled jobs. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { renderAlerts } from "#components/addons/monitoring/alerts";
import { daemonsOf } from "#components/addons/monitoring/daemons";
import { renderPodsRbac } from "#components/addons/monitoring/pods";
import { parseSchedule } from "#components/releases/containers/schedule";
import { promtool } from "#test/run/setup";
import { has } from "#test/support/prerequisites";
import { siteOf, stackDocument } from "#test/support/stacks";
import { lastRun, nextRuns } from "../../support/schedules";

const created = "2026-01-01T00:00:00Z";
const cronJob = (status: object = { lastScheduleTime: lastRun }) => ({
  metadata: { namespace: "wiki", name: "tidy", creationTimestamp: created },
  status,
});
const run = (hour: number, type?: string, namespace = "wiki") => ({
  metadata: {
    namespace,
    creationTimestamp: `2026-12-26T0${hour}:00:00Z`,
    ownerReferences: [{ name: "tidy" }],
  },
  status: type ? { conditions: [{ type, status: "True" }] } : {},
});

function metrics(schedule: string, cronJobs: object[], runs: object[] = []): string {
  const job = { namespace: "wiki", name: "tidy", schedule: parseSchedule(schedule) };
  const code = "import json, sys, jobs; sys.stdout.write(jobs.lines(*json.load(sys.stdin)))";
  const input = JSON.stringify([job, cronJobs, runs]);
  return execFileSync("python3", ["-Bc", code], {
    cwd: "components/addons/monitoring",
    input,
    encoding: "utf8",
  });
}

const labels = '{namespace="wiki",cronjob="tidy"}';
const lines = (failed: number, due: string) =>
  `croft_job_failed${labels} ${failed}\ncroft_job_due_seconds${labels} ${Date.parse(`${due}Z`) / 1000}\n`;

test.each(nextRuns)("%s is due at %s", (schedule, due) =>
  expect(metrics(schedule, [cronJob()])).toBe(lines(0, due)),
);

test("a job that has never run is due after its creation, and one that is not installed is left out", () => {
  expect(metrics("0 3 * * *", [cronJob({})])).toBe(lines(0, "2026-01-01T03:00"));
  expect(metrics("0 3 * * *", [])).toBe("");
});

test.each([
  ["its last run has failed", [run(2, "Failed"), run(1, "Complete")], 1],
  ["the run after a failure has not ended", [run(1, "Failed"), run(2)], 1],
  ["a later run has succeeded", [run(2, "Complete"), run(1, "Failed")], 0],
  ["the failure is in another namespace", [run(1, "Failed", "other")], 0],
])("%s", (_, runs, failed) =>
  expect(metrics("@daily", [cronJob()], runs)).toBe(lines(failed, "2026-12-27T00:00")),
);

test("only a site with jobs has their exporter, alerts and rights", () => {
  const stored = (more: object) => {
    const site = siteOf({
      ...stackDocument("optiplex"),
      backups: undefined,
      releases: { a: { image: "a:1", ...more } },
    });
    const host = site.hosts.find(({ roles }) => roles.includes("monitoring"))!;
    const text = JSON.stringify([daemonsOf(site, host), renderPodsRbac("user", site)]);
    const parts = ["python3 /usr/local/lib/croft/jobs.py", "eitherDay", "JobMissed", '"batch"'];
    return parts.map((part) => text.includes(part));
  };
  expect(stored({})).toEqual([false, false, false, false]);
  expect(stored({ schedule: "@daily" })).toEqual([true, true, true, true]);
});

test.runIf(has("promtool"))("a failed and a missed run fire, and a late one does not", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-alerts-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const series = (metric: string, name: string, values: string) => ({
    series: `croft_job_${metric}{job="pods",namespace="wiki",cronjob="${name}"}`,
    values,
  });
  const alert = (cronjob: string, summary: string, description: string) => [
    { exp_labels: { namespace: "wiki", cronjob }, exp_annotations: { summary, description } },
  ];
  const failed = alert(
    "broken",
    "The last run of the job wiki/broken has failed",
    "`npx croft kubectl -- -n wiki logs -l app.kubernetes.io/name=broken` shows its last log lines.",
  );
  const missed = alert(
    "stuck",
    "The job wiki/stuck is 22m 0s late",
    "`npx croft status` says why.",
  );
  const scenario = {
    interval: "1m",
    input_series: [
      series("failed", "broken", "0x2 1x5 0x30"),
      series("failed", "sound", "0x40"),
      series("due_seconds", "stuck", "60x40"),
      series("due_seconds", "late", "60x18 86460x20"),
    ],
    alert_rule_test: [
      { eval_time: "5m", alertname: "JobFailed", exp_alerts: failed },
      { eval_time: "10m", alertname: "JobFailed" },
      { eval_time: "18m", alertname: "JobMissed" },
      { eval_time: "23m", alertname: "JobMissed", exp_alerts: missed },
    ],
  };
  const releases = { a: { image: "a:1", schedule: "@daily" } };
  const site = siteOf({ ...stackDocument("optiplex"), releases, backups: undefined });
  writeFileSync(join(folder, "rules.yml"), renderAlerts(site));
  writeFileSync(
    join(folder, "tests.yml"),
    stringify({ rule_files: ["rules.yml"], tests: [scenario] }),
  );
  const done = spawnSync(promtool, ["test", "rules", "tests.yml"], {
    cwd: folder,
    encoding: "utf8",
  });
  expect(done.status, done.stdout + done.stderr).toBe(0);
});
