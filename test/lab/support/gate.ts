import { test } from "vitest";

export const inGate = process.env["CROFT_TEST_GATE"] === "1";

/** A test that the gate leaves to the suite. The tests after it must pass with and without it. */
export const suiteTest = test.skipIf(inGate);
