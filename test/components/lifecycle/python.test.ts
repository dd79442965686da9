/** Runs the unit tests of the Python package, which are in the folder beside this file. */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { needs } from "../../support/prerequisites";

needs("python");

const cwd = resolve(__dirname, "python");
const env = { ...process.env, PYTHONPATH: resolve("components/lifecycle") };

test.each(readdirSync(cwd).filter((name) => name.startsWith("test_")))("%s", (name) => {
  const { stderr } = spawnSync("python3", ["-B", "-m", "unittest", name], {
    cwd,
    env,
    encoding: "utf8",
  });
  expect(stderr).toMatch(/Ran [1-9]\d* tests? in \S+\n\nOK\n/);
});
