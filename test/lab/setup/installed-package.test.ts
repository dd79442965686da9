/**
 * The lab's site in a folder of its own, with Croft installed from its package. Not proved here: an
 * installation from a registry, and Pulumi's own plugins.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { installPackage } from "../support/package";
import { LabSite } from "../support/site";

const folder = mkdtempSync(join(tmpdir(), "croft-installed-"));
afterAll(() => rmSync(folder, { recursive: true }));

beforeAll(() => {
  installPackage(folder);
  execFileSync("npx", ["croft", "init", "other", "nuc=192.168.1.11"], { cwd: folder });
  cpSync("stacks/lab.yaml", join(folder, "stacks/lab.yaml"));
  cpSync("charts", join(folder, "charts"), { recursive: true });
});

test("a full preview of the converged hosts is empty", async () => {
  const site = await LabSite.open();
  const preview = `cd "$0" && pulumi preview --diff --non-interactive --expect-no-changes`;
  const { code, stdout, stderr } = await site.run("bash", ["-c", preview, folder]);
  expect(code, stdout + stderr).toBe(0);
});
