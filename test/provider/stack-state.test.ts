/** A shell script stands for Pulumi; test/provider/ownership-engine.test.ts has the real one. */
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { exportDuringRun } from "../../provider/stack-state";
import { folderWith } from "../support/contexts";

function usePulumi(script: string): void {
  const folder = folderWith({ pulumi: `#!/bin/sh\n${script}` });
  chmodSync(join(folder, "pulumi"), 0o755);
  vi.stubEnv("PATH", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
}

test("an export that has met a write of the engine is repeated", async () => {
  usePulumi('[ -e "$0.failed" ] || { : >"$0.failed"; exit 255; }; echo "$@"');
  expect(await exportDuringRun("home")).toBe("stack export --stack home --non-interactive\n");
});

test("one that keeps failing gives Pulumi's reason, and no empty state", async () => {
  usePulumi("echo 'error: no stack named home' >&2; exit 255");
  await expect(exportDuringRun("home")).rejects.toThrow(/no stack named home[^]*set-default/);
});
