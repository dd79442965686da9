import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { kind as firewall } from "../../components/host/kinds/firewall/kind";
import { kind as meshInterface } from "../../components/mesh/kinds/mesh-interface/kind";
import type { Guard } from "../../provider/guard/guard";
import { REVERT, STORE } from "../../provider/guard/revert";
import { CONFIRM, DECIDED, GUARDED, REVERTED } from "../../provider/guard/shell";
import type { Kind, Session } from "../../provider/kind";
import { kind as keys } from "../../provider/kinds/authorized-key/kind";
import { access } from "../components/kubernetes/fake-session";

// Broken by: a kind that forgets the guard. test/lab/hosts/lockout proves that guards work.
test.each([
  ["root's keys", keys, { purpose: "x" }],
  ["the firewall", firewall, {}],
  ["a mesh interface", meshInterface, { interface: "wg0" }],
])("a change of %s is guarded, and its guard also restarts sshd", async (_, kind, inputs) => {
  const guards: (Guard | undefined)[] = [];
  const run: Session["run"] = async (_access, _script, { guard } = {}) => {
    guards.push(guard);
    return { code: 0, stdout: "", stderr: "", facts: {} };
  };
  const session = { run } as unknown as Session;
  await (kind as Kind<object>).delete(session, { access: access("h"), ...inputs });
  expect(guards.map((guard) => guard?.units.at(-1))).toEqual(["ssh.service"]);
});

test("the guard's scripts are valid shell", () => {
  for (const text of [GUARDED, REVERT, CONFIRM, DECIDED]) {
    execFileSync("sh", ["-n"], { input: text, stdio: ["pipe", "ignore", "pipe"] });
  }
});

/**
 * A folder with a file, in which the scripts run without systemd: they cannot touch this machine's
 * units.
 */
test.each([
  ["succeeds and is confirmed stays", "echo new >$file", 0, "new\n"],
  ["fails is undone", "echo new >$file; exit 7", 7, "old\n"],
])("a guarded change that %s", (_title, change, code, left) => {
  const folder = mkdtempSync(join(tmpdir(), "croft-guard-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const binaries = {
    systemctl: "exit 3",
    logger: ":",
    "systemd-run": 'while [ "$1" != /bin/sh ]; do shift; done; "$@" >/dev/null 2>&1 &',
  };
  for (const name of ["bin", "units"]) mkdirSync(join(folder, name));
  for (const [name, text] of Object.entries(binaries))
    writeFileSync(join(folder, "bin", name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const file = join(folder, "file");
  writeFileSync(file, "old\n");
  const run = (text: string) => {
    const here = text
      .replaceAll(STORE, join(folder, "store"))
      .replaceAll("/etc/systemd/system", join(folder, "units"))
      .replaceAll("PATH=/usr", `PATH=${folder}/bin:/usr`);
    const guard = { guard_id: "7-1", guard_paths: file, guard_units: "ssh.service" };
    const vars = { ...guard, guard_network: "no", guard_change: change, file, CROFT_WORK: folder };
    const env = { ...process.env, ...vars, PATH: `${folder}/bin:${process.env["PATH"]}` };
    return spawnSync("sh", ["-c", here], { env, encoding: "utf8" });
  };
  const { status, stderr } = run(GUARDED);
  expect([status, stderr]).toEqual([code, code === 0 ? "" : "the old state is back\n"]);
  expect(run(CONFIRM).status).toBe(code === 0 ? 0 : REVERTED);
  expect(readFileSync(file, "utf8")).toBe(left);
});

// Broken by: taking a slow machine for one that is locked out, or a lost connection for a slow
// machine.
test.each([
  ["goes on, and its engine is connected", "running", 5, "waits"],
  ["goes on, and its engine is silent", "running", 60, "restores"],
  ["has ended, and nobody has confirmed it", "changed", 5, "restores"],
])("after the deadline of a change that %s, the host %s", (_title, state, silence, outcome) => {
  const folder = mkdtempSync(join(tmpdir(), "croft-guard-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const up = Math.floor(Number(readFileSync("/proc/uptime", "utf8").split(" ")[0]));
  const guard = { id: "7-1", work: "croft-7-1.service", deadline: String(up - 1), [state]: "" };
  for (const path of ["armed/undecided", "7-1"]) mkdirSync(join(folder, path), { recursive: true });
  for (const [name, text] of Object.entries(guard))
    writeFileSync(join(folder, "armed", name), `${text}\n`);
  writeFileSync(join(folder, "7-1/seen"), `${up - silence}\n`);
  const waiting = REVERT.slice(0, REVERT.indexOf("\ntar "))
    .replaceAll(STORE, folder)
    .replaceAll("/run/croft", folder)
    .replace("systemctl stop", ":")
    .replace("do sleep 0.5;", "do echo waits; exit;");
  const args = ["-c", `${waiting}\necho restores`, "revert", "wait", "7-1"];
  expect(execFileSync("sh", args, { encoding: "utf8" }).trim()).toBe(outcome);
});
