import { spawn } from "node:child_process";
import { Collector, failure, type Output, type Run } from "./run";

export interface Place {
  /** @default ["/bin/sh", "-c"] */
  readonly interpreter?: readonly string[];
  /** @default the folder of the Pulumi program */
  readonly dir?: string;
}

/** Runs a command on the workstation. @throws Error with the command and its output */
export function runLocally(
  run: Run,
  { interpreter = ["/bin/sh", "-c"], dir }: Place,
): Promise<Output> {
  const [executable = "/bin/sh", ...args] = interpreter;
  return new Promise((resolve, reject) => {
    const child = spawn(executable, [...args, run.command], {
      stdio: "pipe",
      env: { ...process.env, ...run.environment, ...run.optional },
      ...(dir === undefined ? {} : { cwd: dir }),
    });
    const stdout = new Collector((text) => run.line("stdout", text));
    const stderr = new Collector((text) => run.line("stderr", text));
    // As in the original: the command cannot clean up, and its children live on and are awaited
    // while they hold its pipes.
    const end = (): void => void child.kill("SIGKILL");
    run.signal.addEventListener("abort", end, { once: true });
    child.stdout.on("data", (chunk: Buffer) => stdout.add(chunk));
    child.stderr.on("data", (chunk: Buffer) => stderr.add(chunk));
    child.stdin.on("error", () => undefined);
    child.stdin.end(run.stdin);
    child.on("error", (error) => reject(new Error(`cannot run ${executable}: ${error.message}`)));
    child.on("close", (code, signal) => {
      run.signal.removeEventListener("abort", end);
      const output = { stdout: stdout.text(), stderr: stderr.text() };
      if (code === 0) {
        resolve(output);
      } else {
        reject(
          failure(run, code === null ? `was killed by ${signal}` : `exited with ${code}`, output),
        );
      }
    });
  });
}
