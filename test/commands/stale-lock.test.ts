/** Which locks are removed. applications/failures has the message of the real engine. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { removeStaleLocks } from "../../commands/engine/converge";

const me = `${userInfo().username}@${hostname()}`;
const gone = spawnSync(process.execPath, ["--version"]).pid;

test.each<[string, string, string, number, boolean]>([
  ["whose process is gone", "file://.state", me, gone, true],
  ["whose process runs", "file://.state", me, process.pid, false],
  ["of another user", "file://.state", `other-${me}`, gone, false],
  ["of another workstation", "file://.state", `${me}-other`, gone, false],
  ["in a bucket", "s3://.state", me, gone, false],
])("a lock %s", (_, backend, owner, pid, isRemoved) => {
  const project = mkdtempSync(join(tmpdir(), "croft-lock-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const file = join(project, ".state/my locks/1.json");
  mkdirSync(join(file, ".."), { recursive: true });
  writeFileSync(file, "{}");
  const message = `error: the stack is currently locked by 1 lock(s).\n  ${backend}/my%20locks/1.json: created by ${owner} (pid ${pid}) at 2027-01-04T12:00:00Z`;
  expect([removeStaleLocks(message, project), existsSync(file)]).toEqual([isRemoved, !isRemoved]);
});
