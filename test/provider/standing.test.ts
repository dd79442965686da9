import { expect, onTestFinished, test, vi } from "vitest";
import { standingOf } from "../../provider/ssh/standing";
import { Sshd } from "./support/sshd";
import { needs } from "../support/prerequisites";

needs("ssh");

test("a machine that accepts our login, one whose SSH server is not there, and one with another host key", async () => {
  const sshd = await Sshd.start();
  vi.stubEnv("CROFT_SSH_KEY", sshd.environment["CROFT_SSH_KEY"]);
  onTestFinished(() => void vi.unstubAllEnvs());
  const machine = sshd.access();
  expect(await standingOf(machine)).toBe("up");
  await expect(standingOf({ ...machine, hostKey: sshd.otherKey })).rejects.toThrow(/its host key/);
  await sshd.stop();
  expect(await standingOf(machine)).toBe("busy");
});
