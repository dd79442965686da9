/**
 * Services that end although no other waits for them. That they run is proved by
 * applications/compose-migration.
 */
import { expect, test } from "vitest";
import { imported } from "../../support/compose";

function withJob(job: string, app = "restart: always") {
  const { release, breaking } = imported(`
  db: { image: postgres:17, restart: always }
  worker: { image: a:1, restart: always, depends_on: [desk] }
  desk: { image: a:1, ports: [8500:8080], ${app} }
  ${job}`);
  const programs = Object.values(release["programs"] as Record<string, { runBefore?: string }>);
  return { before: programs.flatMap((program) => program.runBefore ?? []), breaking };
}

test.each([
  ["desk-init: { image: a:1, restart: on-failure, depends_on: [db] }", undefined],
  ["job: { image: a:1, restart: on-failure:3, command: prepare-database }", undefined],
  ["seeder: { image: a:1, deploy: { restart_policy: { condition: on-failure } } }", undefined],
  ["migrate: { image: b:1, restart: on-failure }", "restart: always, depends_on: [migrate]"],
])("%s runs before the application", (job, app) =>
  expect(withJob(job, app)).toEqual({ before: ["desk"], breaking: [] }),
);

test.each([
  ["may fail the second time", "create-site: { image: a:1 }", "`runBefore: desk`"],
  [
    "has only its restart policy",
    "job: { image: a:1, restart: no, command: x }",
    "`runBefore: desk`",
  ],
  [
    "needs the application",
    "init: { image: a:1, restart: on-failure, depends_on: [worker] }",
    "that it does not need",
  ],
  [
    "calls the application",
    "init: { image: a:1, restart: on-failure, command: curl http://worker/ }",
    "that it does not need",
  ],
  [
    "is a database's client",
    "init: { image: postgres:17, restart: on-failure }",
    "that it does not need",
  ],
])("a job that %s is named instead", (_, job, advice) =>
  expect(withJob(job)).toEqual({
    before: [],
    breaking: [expect.stringMatching(`^${job.split(":")[0]}: seems to run only once.*${advice}`)],
  }),
);

test("a restart policy that the application has too proves nothing", () =>
  expect(
    withJob("setup: { image: a:1, restart: on-failure }", "restart: on-failure").before,
  ).toEqual([]));

test.each([
  "setup: { image: a:1, restart: always }",
  "setup: { image: a:1, restart: on-failure, expose: [80] }",
  "setup: { image: a:1, restart: on-failure, healthcheck: { test: ls } }",
  "setup: { image: a:1, restart: on-failure, command: sleep infinity }",
  "queue: { image: a:1, command: sh -c 'migrate && work' }",
  "queue: { image: a:1, command: /init work --migrate }",
])("%s keeps running", (job) => expect(withJob(job)).toEqual({ before: [], breaking: [] }));
