/**
 * Over a real SSH server with a /run of its own. The lock of a killed run needs systemd, and the
 * lab.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Lock } from "#commands/patch/lock";
import { openSession } from "../../provider/support/sessions";
import { Sshd } from "../../provider/support/sshd";
import { has } from "../../support/prerequisites";

test.runIf(has("sshd"))("one run at a time has the lock", async () => {
  const sshd = await Sshd.make({ owns: "/run" });
  mkdirSync(join(sshd.folder, "own/sshd"), { recursive: true, mode: 0o755 });
  await sshd.start();
  const open = () => new Lock(openSession(sshd).pool, [sshd.access("pi")]);
  const [first, second] = [open(), open()];
  const refusal = "another patch is running on this site (it has the lock on pi)";
  await first.take();
  await first.take();
  await expect(second.take()).rejects.toThrow(refusal);
  await first.release();
  await second.take();
  await expect(first.take()).rejects.toThrow(refusal);
  await second.release();
});
