import { setTimeout as sleep } from "node:timers/promises";
import type { LabSite } from "../site";

/**
 * Adds a numbered row to a guestbook once a second, through the load balancer, and notes each that
 * was acknowledged.
 */
export class RowWriter {
  readonly acknowledged: string[] = [];
  /** The longest time without an acknowledged row. */
  longestGapSeconds = 0;
  private isStopped = false;
  private readonly writing: Promise<void>;

  constructor(
    private readonly site: LabSite,
    readonly release: string,
    private readonly entry = { domain: "lab.internal", address: "10.77.0.10" },
  ) {
    this.writing = this.write();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.writing;
  }

  /** The acknowledged rows that the application does not have; undefined if it does not answer. */
  async lostRows(): Promise<string[] | undefined> {
    const expected = [...this.acknowledged];
    const found = await this.request();
    return found && expected.filter((row) => !found.has(row));
  }

  private async write(): Promise<void> {
    let last = Date.now();
    for (let number = 1; !this.isStopped; number += 1) {
      const row = `row ${number} at ${Date.now()}`;
      if ((await this.request("--data-binary", row))?.has(row)) {
        this.acknowledged.push(row);
        this.longestGapSeconds = Math.max(this.longestGapSeconds, (Date.now() - last) / 1000);
        last = Date.now();
      }
      await sleep(1000);
    }
  }

  private async request(...more: string[]): Promise<Set<string> | undefined> {
    const host = `${this.release}.${this.entry.domain}`;
    const { code, stdout } = await this.site.run("curl", [
      ...["-skf", "--noproxy", "*", "--max-time", "20", ...more],
      ...["--resolve", `${host}:443:${this.entry.address}`, `https://${host}/`],
    ]);
    return code === 0 ? new Set(stdout.split("\n")) : undefined;
  }
}
