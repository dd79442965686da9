import { spawn } from "node:child_process";
import type { Daemon } from "./daemon";
import { run, type RunOptions, type RunResult } from "./run";

/**
 * The Docker client. It uses the command line, which is the same for every version of the daemon.
 */
export class Docker {
  private readonly env: NodeJS.ProcessEnv;

  constructor(daemon: Daemon) {
    this.env = { ...process.env, ...daemon.env };
  }

  /** @returns standard output, trimmed @throws Error when the command fails */
  async run(...args: string[]): Promise<string> {
    return (await this.runWith({}, ...args)).stdout.trim();
  }

  /** Like {@link run}, but returns the result of a failing command instead of throwing. */
  try(...args: string[]): Promise<RunResult> {
    return this.runWith({ allowFailure: true }, ...args);
  }

  /**
   * Restarts a container whenever it reboots, from a background process that exits when the
   * container stops in any other way. The kernel reports a reboot as SIGHUP and a power-off as
   * SIGINT, which Docker's restart policies do not tell apart.
   * @see reboot(2), "Behavior inside PID namespaces"
   */
  followReboots(container: string): void {
    const follow = 'while [ "$(docker wait "$1")" = 129 ] && docker start "$1"; do :; done';
    const options = { env: this.env, cwd: "/", detached: true, stdio: "ignore" } as const;
    spawn("sh", ["-c", follow, "sh", container], options).unref();
  }

  runWith(options: RunOptions, ...args: string[]): Promise<RunResult> {
    return run("docker", args, { timeoutSeconds: 300, ...options, env: this.env });
  }
}
