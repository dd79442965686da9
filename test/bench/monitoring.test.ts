import { expect, test } from "vitest";
import { bytesPerValue } from "../../bench/monitoring-load";

// 50 chunks: 20 bytes for the beginning of each, and two for every value.
const chunks = { numChunks: 50 };
test("the beginning of a chunk counts for all its values", () =>
  expect(
    bytesPerValue(
      { ...chunks, numSamples: 200, bytes: 1400 },
      { ...chunks, numSamples: 600, bytes: 2200 },
    ),
  ).toBeCloseTo(2 + 20 / 120));
