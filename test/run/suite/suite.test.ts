import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { filesMatching, suiteFiles, withOwnSite } from "./files";
import { SavedInventories } from "./inventories";
import { renderTable, verdictOf } from "./results";
import { runFiles } from "./run";

const files = suiteFiles(".");

test("the files that create a site are listed, and come after those that use the lab", () => {
  const creating = files.filter((file) =>
    /\b((LabSite|TestHost)\.(raise|bare)|raiseOwnSite|MeshSite\.make|workerTests)\(/.test(
      readFileSync(`test/${file}.test.ts`, "utf8"),
    ),
  );
  expect(creating.filter((file) => !withOwnSite.has(file))).toEqual([]);
  expect(new Set(files.slice(-withOwnSite.size))).toEqual(withOwnSite);
  expect(files.at(-withOwnSite.size - 1)).toBe("lab/9-destroy");
});

test("a word selects files, and one that matches none is refused", () => {
  expect(filesMatching(files, ["kernel/n", "5-web"])).toEqual([
    "lab/5-web",
    "kernel/nas",
    "kernel/network-policies",
    "kernel/nfs",
  ]);
  expect(() => filesMatching(files, ["5-wep"])).toThrow('no test file has "5-wep" in its name');
});

/** What happens to the lab. @param effects what files do other than passing */
async function eventsOf(run: readonly string[], effects: Record<string, "fails" | "drifts">) {
  const events: string[] = [];
  let lab: "down" | "converged" | "drifted" = "down";
  await runFiles(run, {
    isLabConverged: () => Promise.resolve(lab === "converged"),
    createLab() {
      events.push("up");
      lab = "converged";
      return Promise.resolve();
    },
    cleanUp({ keepLab }) {
      if (!keepLab && lab !== "down") events.push("down");
      if (!keepLab) lab = "down";
      return Promise.resolve();
    },
    test(file) {
      if (effects[file] === "drifts") lab = "drifted";
      const passed = effects[file] !== "fails";
      return Promise.resolve({ passed, detail: "", seconds: 0, commit: "" });
    },
    record: (file) => void events.push(file),
  });
  return events.join(" ");
}

test("the lab is created anew only after a file that fails or leaves drift", async () =>
  expect(await eventsOf(["a", "b", "c", "d", "lab/7-ups"], { b: "fails", c: "drifts" })).toBe(
    "up a b down up c down up d down lab/7-ups",
  ));

test.each([
  [true, ["passed", "passed"], { passed: true, detail: "2 tests" }],
  [true, ["passed", "skipped"], { passed: true, detail: "1 test, 1 skipped" }],
  [true, ["skipped"], { passed: false, detail: "0 tests, 1 skipped" }],
  [false, ["passed", "failed", "pending"], { passed: false, detail: "test 1" }],
  [false, ["skipped"], { passed: false, detail: "its set-up or clean-up" }],
])("with success %s and the tests %j, the verdict is %j", (success, statuses, verdict) => {
  const assertionResults = statuses.map((status, n) => ({ title: `test ${n}`, status }));
  expect(verdictOf({ success, testResults: [{ assertionResults }] })).toEqual(verdict);
});

test("the table has every file, with its result and minutes", () => {
  const results = {
    "lab/5-web": { passed: true, detail: "7 tests", seconds: 210, commit: "0a1b2c3d" },
    "lab/5-dns": { passed: false, detail: "a name resolves", seconds: 66, commit: "0a1b2c3d+" },
  };
  expect(renderTable(["lab/5-dns", "lab/5-web", "kernel/nas"], results).split("\n")).toEqual([
    "FILE        RESULT   MINUTES  COMMIT",
    "lab/5-dns   FAILED   1.1      0a1b2c3d+  a name resolves",
    "lab/5-web   passed   3.5      0a1b2c3d   7 tests",
    "kernel/nas  not run",
    "",
    "1 passed, 1 failed, 1 not run",
  ]);
});

test("a later run undoes the edits of a test that was killed", () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-inventories-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const stacks = join(folder, "stacks");
  const saved = () => new SavedInventories(stacks, join(folder, "copy"));
  mkdirSync(stacks);
  writeFileSync(join(stacks, "lab.yaml"), "original");
  saved().save();
  writeFileSync(join(stacks, "lab.yaml"), "edited");
  writeFileSync(join(stacks, "outage.yaml"), "added");
  saved().restore();
  expect(readdirSync(stacks)).toEqual(["lab.yaml"]);
  expect(readFileSync(join(stacks, "lab.yaml"), "utf8")).toBe("original");
});
