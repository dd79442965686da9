import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Simulator } from "../../bench/scale/simulator";
import { HostSession } from "../../provider/ssh/host-session";
import { Pool } from "../../provider/ssh/pool";
import { Probes } from "../../provider/ssh/probes";
import { afterFile } from "../support/cleanup";
import { needs } from "../support/prerequisites";

needs("ssh");

const folder = mkdtempSync(join(tmpdir(), "croft-simulator-"));
const simulator = new Simulator(join(folder, "keys"));
const pool = new Pool({ CROFT_SSH_KEY: simulator.sshKey });
afterFile(async () => {
  await pool.close();
  simulator.close();
  rmSync(folder, { recursive: true });
});
const session = new HostSession(pool, new Probes(pool), {
  waitForHost: true,
  signal: new AbortController().signal,
  progress: () => undefined,
});
const file = join(folder, "file");
const read = { text: 'fact content "$(cat "$path" 2>/dev/null)"', vars: { path: file } };

test("a simulated host answers from a real shell, over a connection of the real provider", async () => {
  const [access, two] = await simulator.grow(2);
  expect(access?.hostKey).not.toBe(two?.hostKey);
  await session.run(access!, { text: 'cat >"$path"', vars: { path: file } }, { stdin: "written" });
  expect(readFileSync(file, "utf8")).toBe("written");
  expect((await session.probe(access!, read)).facts["content"]).toBe("written");
});

test("a repeated read is answered from memory until a command has run on that host", async () => {
  const [access] = await simulator.grow(2);
  writeFileSync(file, "behind its back");
  expect((await session.probe(access!, read)).facts["content"]).toBe("written");
  await session.run(access!, { text: "true" });
  expect((await session.probe(access!, read)).facts["content"]).toBe("behind its back");
});

test("a failing command's exit code and error output are passed on", async () => {
  const [access] = await simulator.grow(1);
  const failing = { text: 'rm "$path"; echo gone >&2; exit 3', vars: { path: file } };
  await expect(session.run(access!, failing)).rejects.toThrow("exit code 3: gone");
  expect(existsSync(file)).toBe(false);
});
