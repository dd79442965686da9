import type { HostAccess } from "../../provider/access";
import { RemoteError } from "../../provider/ssh/errors";
import type { Pool } from "../../provider/ssh/pool";
import { run } from "../../provider/ssh/run";
import { UsageError } from "../command-line";
import { hostScript, TAKEN } from "./scripts";

const WEEK_SECONDS = 7 * 24 * 60 * 60;

/**
 * Keeps other runs away, from any workstation. It is on all hosts, since each of them restarts. On
 * a host it is work that never ends, so a killed run's lock goes like any abandoned work
 * (provider/ssh/unit.ts), and nobody has to remove it.
 */
export class Lock {
  /** What ends it, by host name. */
  private readonly held = new Map<string, () => Promise<void>>();

  constructor(
    private readonly pool: Pool,
    private readonly hosts: readonly HostAccess[],
  ) {}

  /**
   * Takes it wherever this run does not have it.
   * @throws UsageError if another run has it; UnreachableError
   */
  async take(): Promise<void> {
    // In order, so that of two runs that start together one wins.
    for (const access of this.hosts) if (!this.held.has(access.host)) await this.takeOn(access);
  }

  /** @param names of hosts @default all */
  async release(names: readonly string[] = [...this.held.keys()]): Promise<void> {
    await Promise.all(names.map((name) => this.held.get(name)?.()));
  }

  private takeOn(access: HostAccess): Promise<void> {
    const controller = new AbortController();
    return new Promise((resolve, reject) => {
      const progress = (text: string) => (text === "locked" ? resolve() : undefined);
      const onEnd = (cause: unknown) => {
        this.held.delete(access.host);
        const isTaken = cause instanceof RemoteError && cause.code === TAKEN;
        const message = `another patch is running on this site (it has the lock on ${access.host}); wait for its end, or end it`;
        reject(isTaken ? new UsageError(message) : cause);
      };
      const ended = run(
        this.pool,
        access,
        { text: hostScript("keep_lock") },
        { timeoutSeconds: WEEK_SECONDS },
        { signal: controller.signal, progress },
      ).then(onEnd, onEnd);
      this.held.set(access.host, () => {
        controller.abort();
        return ended;
      });
    });
  }
}
