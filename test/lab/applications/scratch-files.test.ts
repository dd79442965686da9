/**
 * The real applications of the lab, with their volumes. None of their ordinary files counts as data
 * outside these.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { cassandra, guestbook, kafka, smartHome } from "../support/applications";
import { bookOn } from "../support/book";
import { feeds } from "../support/feeds";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "scratch";
let site: LabSite;
const { must } = bookOn(() => site, stack);

const alone = <Chart extends { values: object }>(chart: Chart) => ({
  ...chart,
  values: { ...chart.values, replicas: 1 },
});

const releases = {
  ...smartHome(),
  cassandra: alone(cassandra),
  feeds,
  git: {
    image: applicationRecipes.gitea.image,
    user: 1000,
    page: { name: "git", port: 3000 },
    volumes: { "/var/lib/gitea": "1Gi", "/etc/gitea": "1Gi" },
  },
  guestbook,
  kafka: alone(kafka),
};

beforeAll(async () => {
  declareInitSite(stack, { edits: { releases, "kubernetes.parallelReleases": 3 } });
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

test("each has a clean backup in a pause, and may be restarted", async () => {
  for (const name of Object.keys(releases))
    expect(await must("backup", "--release", name)).toMatch(/without a stop; it was paused for/);
  expect(
    (await statusOf(site)).problems.filter((problem) => /^(pod|release) /.test(problem)),
  ).toEqual([]);
  await must("restart", "git");
});
