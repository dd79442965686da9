import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makeHomeWithoutLog } from "../../lab/engine/without-log";
import { standInProject } from "../support/engine-project";
import { has } from "../support/prerequisites";

let home: string;
const logs = () => join(home, "logs");
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "croft-home-"));
});
afterAll(() => rmSync(home, { recursive: true }));

test("a home's log folder is replaced, and nothing else", () => {
  mkdirSync(logs());
  writeFileSync(join(logs(), "pulumi-20261129T000000-1.log"), "an old run");
  writeFileSync(join(home, "credentials.json"), "{}");
  for (let time = 0; time < 2; time++) {
    makeHomeWithoutLog(home);
    expect(statSync(logs()).isFile()).toBe(true);
  }
  expect(readFileSync(join(home, "credentials.json"), "utf8")).toBe("{}");
});

test.runIf(has("engine"))(
  "the CLI writes no log in such a home, but does in any other",
  async () => {
    const engine = standInProject("");
    const its = join(engine.home, "logs");
    makeHomeWithoutLog(engine.home);
    await engine.pulumi("stack", "ls");
    expect(statSync(its).isFile()).toBe(true);
    rmSync(its);
    await engine.pulumi("stack", "ls");
    expect(statSync(its).isDirectory()).toBe(true);
  },
);
