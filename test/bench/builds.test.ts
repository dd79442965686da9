import { expect, test } from "vitest";
import { renderBuilds } from "../../bench/builds-report";

test("each time stands beside that of BuildKit, as the ratio of their medians", () => {
  const edits = [
    { buildkit: 4, answer: 30, up: 36 },
    { buildkit: 2, answer: 20, up: 44 },
    { buildkit: 5, answer: 22, up: 40 },
  ];
  expect(renderBuilds("a machine", edits).split("\n").slice(-4, -1)).toEqual([
    "| to the end of `buildctl build` alone | 4.0 (2.0 to 5.0) | **1.0** |",
    "| to the new answer over HTTPS | 22.0 (20.0 to 30.0) | **5.5** |",
    "| to the end of `pulumi up --skip-preview` | 40.0 (36.0 to 44.0) | **10.0** |",
  ]);
});
