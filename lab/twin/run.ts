import { spawn } from "node:child_process";

export interface RunOptions {
  readonly input?: string | Buffer;
  readonly env?: NodeJS.ProcessEnv;
  readonly cwd?: string;
  /** @default 120, ample for everything the twin runs except building its image */
  readonly timeoutSeconds?: number;
  /** Return the result instead of throwing when the command fails. @default false */
  readonly allowFailure?: boolean;
}

export interface RunResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs a command and captures its output.
 * @throws Error with the command and the end of its output, when it fails, cannot start or times
 * out
 */
export function run(
  executable: string,
  args: readonly string[],
  options: RunOptions = {},
): Promise<RunResult> {
  const seconds = options.timeoutSeconds ?? 120;
  return new Promise((resolve, reject) => {
    const child = spawn(executable, [...args], {
      cwd: options.cwd,
      env: options.env ?? process.env,
      stdio: ["pipe", "pipe", "pipe"],
    });
    const out: Buffer[] = [];
    const err: Buffer[] = [];
    let late = false;
    const timer = setTimeout(() => {
      late = true;
      child.kill("SIGKILL");
    }, seconds * 1000);
    child.stdout.on("data", (data: Buffer) => out.push(data));
    child.stderr.on("data", (data: Buffer) => err.push(data));
    child.stdin.on("error", () => undefined); // the child may exit before it has read its input
    child.stdin.end(options.input ?? "");
    child.on("error", (error) => {
      clearTimeout(timer);
      if (options.allowFailure) {
        resolve({ code: 127, stdout: "", stderr: error.message });
      } else {
        reject(new Error(`running ${executable}: ${error.message}`));
      }
    });
    child.on("close", (code) => {
      clearTimeout(timer);
      const result = {
        code: code ?? 137,
        stdout: Buffer.concat(out).toString("utf8"),
        stderr: Buffer.concat(err).toString("utf8"),
      };
      if (result.code === 0 || options.allowFailure) {
        resolve(result);
        return;
      }
      const why = late ? `timed out after ${seconds} s` : `exit ${result.code}`;
      const last = (result.stderr.trim() || result.stdout.trim()).slice(-2000);
      reject(new Error(`running ${executable} ${args.slice(0, 6).join(" ")}: ${why}\n${last}`));
    });
  });
}

/** Runs a command on the caller's terminal and returns its exit code. */
export function runAttached(
  executable: string,
  args: readonly string[],
  options: { env?: NodeJS.ProcessEnv; cwd?: string } = {},
): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(executable, [...args], {
      cwd: options.cwd,
      env: options.env ?? process.env,
      stdio: "inherit",
    });
    // Ctrl-C reaches the child too. We wait for it, since it may have work to finish: an engine
    // cancels its steps.
    const wait = () => undefined;
    process.on("SIGINT", wait);
    child.on("error", (error) => reject(new Error(`running ${executable}: ${error.message}`)));
    child.on("close", (code) => {
      process.off("SIGINT", wait);
      resolve(code ?? 137);
    });
  });
}
