/**
 * Containers with a `schedule`. That Kubernetes runs them is shown in
 * test/lab/applications/library-and-jobs.test.ts.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { chartDigest } from "#components/releases/charts/digest";
import { nextRun, parseSchedule, type Schedule } from "#components/releases/containers/schedule";
import { has } from "../../support/prerequisites";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { renderedChart } from "../support/rendered-chart";
import { lastRun, nextRuns } from "../support/schedules";

test.each(nextRuns)("%s runs next at %s", (text, time) =>
  expect(nextRun(parseSchedule(text) as Schedule, new Date(lastRun))).toEqual(new Date(`${time}Z`)),
);

test.each([
  ...["", "0 3 * *", "0 0 3 * * *", "@reboot", "@every 1h", "TZ=UTC 0 3 * * *", "0 3 * * *\nx"],
  ...["60 * * * *", "* 24 * * *", "* * 0 * *", "* * * 13 *", "* * * * 7", "5-1 * * * *"],
  ...["*/0 * * * *", "1,,2 * * * *", "mon * * * *", "* * * * monday", "* * L * *", "0 0 30 2 *"],
])("%j is not a schedule", (text) => expect(parseSchedule(text)).toBeTypeOf("string"));

const image = "mariadb:11.8";
const volumes = { "/data": { size: "1Gi", name: "data" } };
const app = { image, volumes, ports: [80] };
const job = { image, schedule: "0 3 * * *" };
/** As a copy, since YAML would write an object that occurs twice as an alias. */
const documentWith = (releases: object) => ({
  ...stackDocument("lab"),
  releases: JSON.parse(JSON.stringify(releases)) as object,
});
const rendered = (wiki: object) =>
  renderedChart(siteOf(documentWith({ wiki })), { secrets: { token: "t" } });
const pod = "spec.jobTemplate.spec.template.spec";
const labelsOf = (name: string) => ({
  "app.kubernetes.io/instance": "wiki",
  "app.kubernetes.io/name": name,
});
const term = (key: string, name: string) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey: `kubernetes.io/${key}`, labelSelector: { matchLabels: labelsOf(name) } },
  ],
});

describe.runIf(has("helm"))("the chart", () => {
  test("a job is a CronJob whose runs neither overlap nor repeat, without a Service", () => {
    const objects = rendered(job);
    expect(Object.keys(objects)).toEqual(["CronJob wiki"]);
    expect(objects["CronJob wiki"]).toMatchObject({
      spec: {
        schedule: "0 3 * * *",
        timeZone: "Etc/UTC",
        suspend: false,
        concurrencyPolicy: "Forbid",
        jobTemplate: { spec: { backoffLimit: 0 } },
      },
    });
  });

  test("its pod is that of a Deployment, with volumes, secrets and init containers", () => {
    const fields = { image, volumes, user: 100_000_000, environment: { A: "$(secret:token)" } };
    const release = (main: object) => ({
      secrets: { token: "generated" },
      programs: { main, first: { image, runBefore: "main", command: ["$(A)", "a: {{ b }}"] } },
    });
    const { spec } = rendered(release(fields))["Deployment main"]!;
    const objects = rendered(release({ ...fields, ...job }));
    expect(objects["CronJob main"]).toHaveProperty(pod, {
      ...(spec as { template: { spec: object } }).template.spec,
      restartPolicy: "Never",
      affinity: { podAntiAffinity: term("os", "main") },
    });
    expect(Object.keys(objects).sort()).toEqual([
      "CronJob main",
      "PersistentVolumeClaim data",
      "Secret main-environment",
    ]);
  });

  // Broken by: counting the job as a second writer, which takes the guard against two pods from the
  // Deployment.
  test("it runs beside the container whose volume it shares, which stays as it is", () => {
    const objects = rendered({ programs: { app, job: { ...job, volumes } } });
    expect(objects["CronJob job"]).toHaveProperty(
      `${pod}.affinity.podAffinity`,
      term("hostname", "app"),
    );
    expect(objects["Deployment app"]).toEqual(rendered({ programs: { app } })["Deployment app"]);
  });

  test("it does not wait for a container that is stopped", () => {
    const objects = rendered({
      programs: { app: { ...app, replicas: 0 }, job: { ...job, volumes } },
    });
    expect(objects["CronJob job"]).toHaveProperty(`${pod}.affinity`, {
      podAntiAffinity: term("os", "job"),
    });
  });

  test("`replicas: 0` suspends it", () =>
    expect(rendered({ ...job, replicas: 0 })["CronJob wiki"]).toHaveProperty("spec.suspend", true));
});

test("only a release with jobs depends on their template", async () => {
  const without = mkdtempSync(join(tmpdir(), "croft-chart-"));
  onTestFinished(() => rmSync(without, { recursive: true }));
  cpSync("charts/programs", without, { recursive: true });
  rmSync(join(without, "templates/cronjobs.yaml"));
  const recording = await recordingOf(documentWith({ app, job }));
  const inputsOf = (name: string) =>
    recording.lookUp("kubernetes:helm.sh/v3:Release", `releases-${name}`).inputs;
  const digest = "values.global.chartDigest";
  expect(inputsOf("app")).toHaveProperty(digest, chartDigest(without));
  expect(inputsOf("job")).toHaveProperty(digest, chartDigest("charts/programs"));
});
