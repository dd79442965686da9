import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { has } from "../../support/prerequisites";
import { documentOf, siteOf } from "../../support/stacks";
import { CheckoutCopy } from "./checkout-copy";
import { filesMatching, fixtureOf, type Needs, type SuiteFile, suiteFiles } from "./files";
import { git } from "./git";
import { renderTable, spentOf, validResults, verdictOf } from "./results";
import { type Lane, runFiles } from "./run";

const textOf = ({ name }: SuiteFile) => readFileSync(`test/${name}.test.ts`, "utf8");
const namesOf = (files: readonly SuiteFile[]) => files.map(({ name }) => name);

test("every lab and kernel file is listed once", () => {
  const found = ["lab", "kernel"].flatMap((project) =>
    readdirSync(`test/${project}`, { recursive: true, encoding: "utf8" }).flatMap(
      (file) => /(.*)\.test\.ts$/.exec(`${project}/${file}`)?.[1] ?? [],
    ),
  );
  expect(namesOf(suiteFiles.filter(({ needs }) => needs !== "tools")).sort()).toEqual(found.sort());
});

test("each slow integration test exists, and says what it needs", () => {
  for (const file of suiteFiles.filter(({ needs }) => needs === "tools"))
    expect(textOf(file), file.name).toContain('support/prerequisites"');
});

test("no file on a fixture creates a site, and the one that destroys its fixture is the last", () => {
  const creating = suiteFiles
    .filter(fixtureOf)
    .filter((file) =>
      /\b((LabSite|TestHost)\.(raise|bare)|raiseOwnSite|MeshSite\.make|workerTests)\(/.test(
        textOf(file),
      ),
    );
  expect(creating).toEqual([]);
  const onCeph = namesOf(suiteFiles.filter(({ needs }) => needs === "ceph"));
  expect([onCeph[0], onCeph.at(-1)]).toEqual(["lab/setup/first-up", "lab/setup/destroy"]);
});

test("a word selects files, and one that matches none is refused", () => {
  expect(namesOf(filesMatching(suiteFiles, ["kernel/nf", "web/acme"]))).toEqual([
    "lab/web/acme",
    "kernel/nfs",
    "kernel/nfs-volumes",
  ]);
  expect(() => filesMatching(suiteFiles, ["web/acne"])).toThrow(
    'no test file has "web/acne" in its name',
  );
});

/**
 * What happens on the machine. A file called "bad" spoils its fixture, and "a+b" means that b began
 * beside a.
 */
async function eventsOf(files: Record<string, Needs>, timeIsUpAfter?: string): Promise<string> {
  const events: string[] = [];
  const running = new Set<string>();
  const lane = (): Lane => {
    let lab: string | undefined;
    return {
      has: async (fixture) => lab === fixture,
      create: async (fixture) => void events.push((lab = fixture)),
      async clear() {
        if (lab !== undefined) events.push("down");
        lab = undefined;
      },
      async test({ name }) {
        events.push([...running.add(name)].join("+"));
        await sleep(1);
        running.delete(name);
        if (name === "bad") lab = "spoilt";
      },
    };
  };
  await runFiles(
    Object.entries(files).map(([name, needs]) => ({ name, needs, inGate: true, preloaded: false })),
    [lane(), lane()],
    () => !events.some((event) => event === timeIsUpAfter),
  );
  return events.join(" ");
}

test("a fixture is created anew only after a file that has spoilt it", async () =>
  expect(await eventsOf({ a: "cluster", b: "ceph", bad: "ceph", c: "ceph", d: "alone" })).toBe(
    "cluster a down ceph b bad down ceph c down d",
  ));

test("light sites run two at a time, unless they have the same stack", async () => {
  expect(await eventsOf({ a: "own", b: "own", c: "alone", d: "alone" })).toBe("a a+b c d");
  expect(await eventsOf({ a: "small", b: "small" })).toBe("a b");
});

test("integration tests run two at a time, before the sites", async () =>
  expect(await eventsOf({ a: "ceph", b: "tools", c: "tools" })).toBe("b b+c ceph a"));

test("when the time is up, no file begins and no fixture is created", async () =>
  expect(await eventsOf({ a: "cluster", b: "cluster", c: "ceph" }, "a")).toBe("cluster a"));

test("a file has not passed on a machine that lacks a prerequisite of one of its tests", () => {
  const assertionResults = [
    { title: "a rule", status: "passed" },
    { title: "needs: helm", status: "skipped" },
  ];
  expect(verdictOf({ success: true, testResults: [{ assertionResults }] })).toEqual({
    passed: false,
    detail: "needs: helm",
  });
});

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
    "lab/web/web": {
      passed: true,
      detail: "7 tests",
      seconds: 210,
      spent: spentOf("up\t60\tup\npreview\t12\tpreview\nup\t30\tup\nother\t9\tssh\n"),
      commit: "0a1b2c3d",
      fingerprint: "",
    },
    "lab/network/dns": {
      passed: false,
      detail: "a name resolves",
      seconds: 66,
      seed: 4,
      commit: "0a1b2c3d+",
      fingerprint: "",
    },
  };
  expect(
    renderTable(["lab/network/dns", "lab/web/web", "kernel/nas"], results).split("\n"),
  ).toEqual([
    "FILE             RESULT   MINUTES  LAB  UP   PREVIEW  CROFT  COMMIT",
    "lab/network/dns  FAILED   1.1      0.0  0.0  0.0      0.0    0a1b2c3d+  a name resolves; seed 4",
    "lab/web/web      passed   3.5      0.0  1.5  0.2      0.0    0a1b2c3d   7 tests",
    "kernel/nas       not run",
    "",
    "1 passed, 1 failed, 1 not run",
  ]);
});

test.runIf(has("git"))(
  "tests edit a copy of the inventories, which is reset for the next file",
  () => {
    const folder = mkdtempSync(join(tmpdir(), "croft-copy-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const labIn = (root: string) => readFileSync(join(root, "stacks/lab.yaml"), "utf8");
    const original = labIn(".");
    const copy = new CheckoutCopy(".", folder);
    expect(git(folder, "--work-tree=.", "status", "--porcelain")).toBe("");
    for (const name of ["lab", "added"])
      writeFileSync(join(folder, `stacks/${name}.yaml`), "edited");
    expect(labIn(".")).toBe(original);
    copy.resetInventories();
    expect(readdirSync(join(folder, "stacks"))).toEqual(readdirSync("stacks"));
    expect(labIn(folder)).toBe(original);
    copy.resetInventories("cluster");
    expect(siteOf(documentOf(labIn(folder))).storage).toBeUndefined();
  },
);

test("a result counts whatever its commit, until its fingerprint changes, and one of the gate only there", () => {
  const result = { passed: true, detail: "", seconds: 1, commit: "old" };
  const results = {
    outdated: { ...result, fingerprint: "before", gate: false },
    whole: { ...result, fingerprint: "now", gate: false },
    part: { ...result, fingerprint: "now", gate: true },
  };
  const fingerprints = { outdated: "now", whole: "now", part: "now" };
  const counted = (gate: boolean) => Object.keys(validResults(results, { gate, fingerprints }));
  expect(counted(true)).toEqual(["whole", "part"]);
  expect(counted(false)).toEqual(["whole"]);
});

test("the gate has at most eleven files, on the site that `init` writes or on the lab with Ceph", () => {
  const gate = suiteFiles.filter(({ inGate }) => inGate);
  expect(gate.length).toBeLessThanOrEqual(11);
  const elsewhere = gate.filter(
    (file) =>
      file.needs !== "ceph" && !/\bdeclareInitSite\(|\b(NewUser|RecoverySite)\b/.test(textOf(file)),
  );
  expect(elsewhere).toEqual([]);
});

test("only files of the gate leave tests to the suite", () =>
  expect(suiteFiles.filter((file) => !file.inGate && /\/gate"/.test(textOf(file)))).toEqual([]));
