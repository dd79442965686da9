import { expect, test } from "vitest";
import { filesMatching, suiteFiles } from "./files";
import {
  type LastPasses,
  lastPassesFile,
  nextSeed,
  oldestFirst,
  readLastPasses,
  withResult,
} from "./last-passes";
import type { Result } from "./results";

const passOn = (commit: string) => ({ commit, minutes: 54, processor: "2 × older" });
const before: LastPasses = {
  passes: { soak: passOn("aaaa"), dns: passOn("bbbb") },
  seeds: { soak: 7 },
};
const after = (result: Partial<Result>, known = before) =>
  withResult(
    known,
    "soak",
    { passed: true, detail: "", seconds: 100, commit: "cccc+", fingerprint: "", ...result },
    "2 × newer",
  );

test("a pass of committed code replaces the last one, and the next run has a new seed", () =>
  expect(after({ proves: "cccc", seed: 7 })).toEqual({
    passes: { soak: { commit: "cccc", minutes: 1.7, processor: "2 × newer" }, dns: passOn("bbbb") },
    seeds: { soak: 8 },
  }));

test("a pass of a part of the file, or of uncommitted code, changes nothing", () =>
  expect(after({ seed: 7 })).toEqual(before));

test("a failure removes the pass, and its seed stays until it has passed", () => {
  const failed = after({ passed: false, proves: "cccc", seed: 12 });
  expect(failed).toEqual({ passes: { dns: passOn("bbbb") }, seeds: { soak: 12 } });
  expect(nextSeed(after({ seed: 12 }, failed), "soak")).toBe(12);
  expect(nextSeed(after({ proves: "dddd", seed: 12 }, failed), "soak")).toBe(13);
});

test("a file that is not sampled gets no seed", () =>
  expect(after({ proves: "cccc" }, { passes: {}, seeds: {} }).seeds).toEqual({}));

test("the oldest passes come first, after the files that have none on this history", () => {
  const passes = {
    "lab/web/web": passOn("cccc"),
    "lab/web/acme": passOn("aaaa"),
    "lab/web/foreign-ingress": passOn("aaaa"),
    "lab/web/access": passOn("ffff"),
  };
  const files = filesMatching(suiteFiles, [...Object.keys(passes), "network/dns"]);
  const groups = oldestFirst(files, { passes, seeds: {} }, ["cccc33", "bbbb22", "aaaa11"]);
  expect(groups.map((group) => group.map(({ name }) => name))).toEqual([
    ["lab/network/dns", "lab/web/access"],
    ["lab/web/acme", "lab/web/foreign-ingress"],
    ["lab/web/web"],
  ]);
});

test("the committed file names only files of the suite", () => {
  const { passes, seeds } = readLastPasses(lastPassesFile);
  const names = suiteFiles.map(({ name }) => name);
  expect(Object.keys({ ...passes, ...seeds }).filter((name) => !names.includes(name))).toEqual([]);
});
