import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { chartDigest } from "../../../components/releases/charts/digest";
import { type ChartRelease, planReleases, withCharts } from "../../../components/releases/plan";

const first = { name: "traefik", namespace: "edge", chart: "charts/traefik", values: { a: 1 } };
const second = {
  name: "visits",
  namespace: "web",
  chart: "charts/visits",
  values: { global: { region: "attic" } },
};

test("every release waits for the one before it in the inventory", () => {
  expect(planReleases([first, second], { traefik: "aa", visits: "bb" }, false)).toEqual([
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
      after: ["traefik"],
    },
  ]);
});

const orderOf = (releases: readonly ChartRelease[], parallel: boolean) =>
  planReleases(releases, {}, parallel).map(({ name, after }) => `${name}: ${after.join()}`);

test.each([
  [true, ["db: ", "queue: ", "app: db,queue", "wiki: "]],
  [false, ["db: ", "queue: db", "app: queue", "wiki: app"]],
])("`after` may name later releases (parallel: %s)", (parallel, order) => {
  const app = { ...first, name: "app", after: ["db", "queue"] };
  const others = ["wiki", "db", "queue"].map((name) => ({ ...first, name }));
  expect(orderOf([app, ...others], parallel)).toEqual(order);
});

test("in parallel, a chart still waits for its Secret, which waits for the chart's `after`", () => {
  const wiki = { ...second, pages: [], secrets: { key: "given" }, after: ["traefik"] } as const;
  const around = { registries: [] } as unknown as Parameters<typeof withCharts>[2];
  const releases = withCharts([{ ...first, pages: [] }, wiki], "charts/programs", around);
  expect(orderOf(releases, true)).toEqual([
    "traefik: ",
    "visits.secrets: traefik",
    "visits: visits.secrets",
  ]);
});

test("a site without releases plans none", () => {
  expect(planReleases([], {}, false)).toEqual([]);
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
  const one = mkdtempSync(join(tmpdir(), "chart-"));
  const other = mkdtempSync(join(tmpdir(), "chart-"));
  writeFileSync(join(one, "a"), "xy");
  writeFileSync(join(one, "b"), "");
  writeFileSync(join(other, "a"), "x");
  writeFileSync(join(other, "b"), "y");
  expect(chartDigest(one)).not.toBe(chartDigest(other));
});
