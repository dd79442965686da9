import { expect, test } from "vitest";
import { machine, median, renderFigures } from "../../bench/figures";

test("the median is one of the measured values", () => {
  expect(median([3, 1, 2])).toBe(2);
  expect(median([4, 1, 2, 3])).toBe(2);
});
test("a figure has its median, its range, and the ratio to its baseline's median", () =>
  expect(
    renderFigures([
      ["preview", [9, 6, 30], [4, 5, 3]],
      ["up", 1.234],
    ]),
  ).toEqual([
    "         median (range)  baseline    ratio",
    "preview  9 (6 to 30)     4 (3 to 5)  2.25",
    "up       1.23",
  ]));
test("a run states its date and machine", () =>
  expect(machine(new Date("2026-01-02T03:04:05Z"))).toMatch(
    /^2026-01-02, \d+ cores \(.+\), \d+ GiB, Node \d+/,
  ));
