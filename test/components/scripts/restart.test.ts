/**
 * A unit that a reboot has ended is started again with the same CROFT_WORK. Here, the script ends
 * its shell instead.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { shellScripts } from "#provider/shell-file";
import { afterFile } from "../../support/cleanup";

test("a script that reboots its host does so once in a run", () => {
  const cwd = mkdtempSync(join(tmpdir(), "croft-scripts-"));
  afterFile(() => rmSync(cwd, { recursive: true }));
  const script = shellScripts("components/scripts", "script.sh");
  const text = script("apply_script").replace("/var/lib/croft", cwd);
  const vars = { name: "a", create: "echo $CROFT_WORK >>ran; kill $PPID", update: "", digest: "1" };
  const said = ["one", "one", "two"].map((CROFT_WORK) => {
    const env = { ...process.env, ...vars, CROFT_WORK };
    return spawnSync("sh", ["-c", text], { cwd, env, encoding: "utf8" }).stderr;
  });
  expect(said).toEqual(["", "scripts.a.create was cut off by a restart of the host\n", ""]);
  expect(readFileSync(join(cwd, "ran"), "utf8")).toBe("one\ntwo\n");
});
