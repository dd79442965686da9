import { expect, test } from "vitest";
import { renderMany } from "../../bench/applications/report";

const edits = [1, 2, 3].map((page) => ({ page, up: page + 10 }));

test("each job is compared with its own floor", () => {
  const previews = [20, 30, 70].map((wall) => ({
    croft: { wall, cpu: 9 },
    floor: { wall: 10, cpu: 2 },
  }));
  const commits = { local: [1.1], disk: [1], shared: [31] };
  const many = { count: 30, up: 300, apply: 200, resources: 449, previews, edits };
  expect(renderMany("a machine", many, commits).match(/(?<=\*\*)[\d.]+/g)).toEqual([
    "1.50",
    "3.00",
    "4.50",
    "1.10",
    "31.00",
  ]);
});
