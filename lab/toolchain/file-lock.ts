import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { run } from "../twin/run";

/**
 * Runs `work` while holding an exclusive lock on a file, so that two runs on one machine never fill
 * the same cache at once. The lock belongs to a flock(1) child that exits when its standard input
 * closes, so it is released however this process ends, even by kill -9. A pid file would outlive
 * its owner.
 *
 * @throws when flock is missing or fails
 */
export async function withFileLock<T>(file: string, work: () => Promise<T>): Promise<T> {
  mkdirSync(dirname(file), { recursive: true });
  const child = spawn("flock", ["--exclusive", file, "sh", "-c", "echo held; exec cat"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
  await new Promise<void>((resolve, reject) => {
    child.stdout.once("data", () => resolve());
    child.once("error", (error) => reject(new Error(`locking ${file}: ${error.message}`)));
    child.once("exit", (code) =>
      reject(new Error(`locking ${file}: flock failed with exit code ${code}`)),
    );
  });
  try {
    return await work();
  } finally {
    child.stdin.end();
    await ended;
  }
}

/** Whether somebody holds the lock on a file right now. */
export async function isLocked(file: string): Promise<boolean> {
  const asked = await run("flock", ["--nonblock", file, "true"], { allowFailure: true });
  return asked.code === 1;
}
