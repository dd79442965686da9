/** Every mistake we thought of, with exactly the faults that are reported for it. */
import { describe, expect, test } from "vitest";
import { subjects } from "./faults/all";
import { base, faultsOf } from "./support/base";
import { chartAt, reportedFor, textOf, warningsOf } from "./support/cases";

test("the base inventory has no faults", () => {
  expect(faultsOf(base, { chartAt })).toEqual([]);
});

describe.each(subjects)("$subject", ({ cases }) => {
  test.each(cases)("$title", (faultCase) => {
    expect(reportedFor(faultCase)).toEqual(faultCase.faults);
    if (faultCase.faults.length === 0)
      expect(warningsOf(textOf(faultCase))).toEqual(faultCase.warnings ?? []);
  });
});
