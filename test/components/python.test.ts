/**
 * Runs the unit tests of the Python packages, which are in the folder `python` of their layer's
 * tests.
 */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { needs } from "../support/prerequisites";

needs("python");

describe.each([
  ["data/lifecycle", "components/data/lifecycle"],
  ["storage", "components/storage/fencing"],
])("%s", (layer, source) => {
  const cwd = resolve(__dirname, layer, "python");
  const env = { ...process.env, PYTHONPATH: resolve(source) };
  test.each(readdirSync(cwd).filter((name) => name.startsWith("test_")))("%s", (name) => {
    const { stderr } = spawnSync("python3", ["-B", "-m", "unittest", name], {
      cwd,
      env,
      encoding: "utf8",
    });
    expect(stderr).toMatch(/Ran [1-9]\d* tests? in \S+\n\nOK\n/);
  });
});
