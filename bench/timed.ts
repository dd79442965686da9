import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run, type RunResult } from "../lab/twin/run";

/** Time that a run took. */
export interface Cost {
  /** Wall-clock seconds. */
  readonly wall: number;
  /** CPU seconds on the workstation, of the command and of all children that it waited for. */
  readonly cpu: number;
}

export interface Timed extends RunResult {
  readonly cost: Cost;
}

const SECONDS = 1800;

/**
 * Runs a command and measures its time. An exit code other than 0 is left to the caller.
 * @param options.cwd its working directory
 */
export async function timed(
  command: readonly string[],
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): Promise<Timed> {
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const file = join(folder, "time");
  try {
    // Only the shell can report the CPU time of children. Its report goes to a file, not to the
    // command's standard error.
    const script = `exec 9>"$0"; TIMEFORMAT="%R %U %S"; { time "$@" 2>&8 9>&-; } 8>&2 2>&9`;
    const result = await run("bash", ["-c", script, file, ...command], {
      ...options,
      allowFailure: true,
      timeoutSeconds: SECONDS,
    });
    const [wall = NaN, user = NaN, system = NaN] = readFileSync(file, "utf8")
      .trim()
      .split(" ")
      .map(Number);
    return { ...result, cost: { wall, cpu: user + system } };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
