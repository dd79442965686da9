import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { chartDigest } from "#components/releases/charts/digest";
import { type ChartRelease, planReleases, withCharts } from "#components/releases/plan";

const first = { name: "traefik", namespace: "edge", chart: "charts/traefik", values: { a: 1 } };
const second = {
  name: "visits",
  namespace: "web",
  chart: "charts/visits",
  values: { global: { region: "attic" } },
};

test("a release waits for none that its `after` does not name", () => {
  expect(planReleases([first, second], { traefik: "aa", visits: "bb" })).toEqual([
    {
      name: "traefik",
      namespace: "edge",
      chart: "charts/traefik",
      values: { a: 1, global: { chartDigest: "aa" } },
      after: [],
    },
    {
      name: "visits",
      namespace: "web",
      chart: "charts/visits",
      values: { global: { region: "attic", chartDigest: "bb" } },
      after: [],
    },
  ]);
});

const orderOf = (releases: readonly ChartRelease[]) =>
  planReleases(releases, {}).map(({ name, after }) => `${name}: ${after.join()}`);

test("`after` may name later releases", () => {
  const app = { ...first, name: "app", after: ["db", "queue"] };
  const others = ["wiki", "db", "queue"].map((name) => ({ ...first, name }));
  expect(orderOf([app, ...others])).toEqual(["db: ", "queue: ", "app: db,queue", "wiki: "]);
});

test("a chart waits for its Secret, which waits for the chart's `after`", () => {
  const wiki = { ...second, pages: [], secrets: { key: "given" }, after: ["traefik"] } as const;
  const around = { registries: [] } as unknown as Parameters<typeof withCharts>[2];
  const releases = withCharts([{ ...first, pages: [] }, wiki], "charts/programs", around);
  expect(orderOf(releases)).toEqual([
    "traefik: ",
    "visits.secrets: traefik",
    "visits: visits.secrets",
  ]);
});

test("a site without releases plans none", () => {
  expect(planReleases([], {})).toEqual([]);
});

test("a chart's digest depends on the content of its files, and nothing else", () => {
  const chart = mkdtempSync(join(tmpdir(), "chart-"));
  const write = (text: string) => writeFileSync(join(chart, "values.yaml"), text);
  write("replicas: 1\n");
  const before = chartDigest(chart);
  write("replicas: 2\n");
  const edited = chartDigest(chart);
  write("replicas: 1\n");
  expect(edited).not.toBe(before);
  expect(chartDigest(chart)).toBe(before);
});

test("moving bytes from one file of a chart to another changes its digest", () => {
  const first = mkdtempSync(join(tmpdir(), "chart-"));
  const second = mkdtempSync(join(tmpdir(), "chart-"));
  writeFileSync(join(first, "a"), "xy");
  writeFileSync(join(first, "b"), "");
  writeFileSync(join(second, "a"), "x");
  writeFileSync(join(second, "b"), "y");
  expect(chartDigest(first)).not.toBe(chartDigest(second));
});
