import { expect, test } from "vitest";
import { machine, median, spread } from "../../bench/figures";

test("the median is one of the measured values", () => {
  expect(median([3, 1, 2])).toBe(2);
  expect(median([4, 1, 2, 3])).toBe(2);
});
test("the range follows the median", () =>
  expect(spread([2, 1, 4], 2)).toBe("2.00 (1.00 to 4.00)"));
test("a run states its date and machine", () =>
  expect(machine(new Date("2026-01-02T03:04:05Z"))).toMatch(
    /^2026-01-02, \d+ cores \(.+\), \d+ GiB, Node \d+/,
  ));
