import { setTimeout as sleep } from "node:timers/promises";
import type { HostAccess } from "../access";
import { DECIDED } from "../guard/shell";
import type { Answer, Script } from "../kind";
import { trace } from "../trace";
import { answerOf, cpuSecondsOf } from "./answer";
import { probeCommand } from "./boot";
import { timedOut, unusable } from "./errors";
import type { Pool } from "./pool";
import { renderProbes } from "./script";

/**
 * Long enough for the engine to send the reads that it starts together, and short compared with a
 * round trip.
 */
const QUIET_MILLISECONDS = 25;
/** With many hosts the engine sends reads for seconds; the first ones can run meanwhile. */
const WINDOW_MILLISECONDS = 500;
/** How long a host may take without finishing any of the remaining probes. */
const IDLE_SECONDS = 120;

interface Batch {
  readonly scripts: Map<string, { readonly script: Script; readonly index: number }>;
  readonly answers: Promise<readonly Answer[]>;
}

/**
 * Collects the probes of one host that are requested almost together, and sends them as one script.
 * Reads are collected as long as the engine keeps sending any, since those of other hosts may be
 * followed by more for this one. Changes are not held up by that.
 */
export class Probes {
  private readonly open = new Map<string, Batch>();
  private lastRead = 0;

  constructor(private readonly pool: Pool) {}

  /**
   * @throws CredentialsError, OfflineError; UnreachableError, also if the host did not finish the
   * probe
   */
  async ask(access: HostAccess, script: Script, waitForHost: boolean): Promise<Answer> {
    const host = JSON.stringify([
      access.address,
      access.port,
      access.user,
      access.hostKey,
      waitForHost,
    ]);
    if (!waitForHost) this.lastRead = performance.now();
    let batch = this.open.get(host);
    if (batch === undefined) {
      const scripts: Batch["scripts"] = new Map();
      batch = { scripts, answers: this.send(host, access, scripts, waitForHost) };
      this.open.set(host, batch);
    }
    const key = JSON.stringify([script.text, script.vars ?? {}]);
    let entry = batch.scripts.get(key);
    if (entry === undefined) {
      entry = { script, index: batch.scripts.size };
      batch.scripts.set(key, entry);
    }
    const answer = (await batch.answers)[entry.index];
    if (answer === undefined) throw timedOut(access, "reading", IDLE_SECONDS);
    return answer;
  }

  private async send(
    host: string,
    access: HostAccess,
    scripts: Batch["scripts"],
    waitForHost: boolean,
  ): Promise<readonly Answer[]> {
    // More probes may join while the connection is being opened, so this wait costs nothing.
    const [connected] = await Promise.allSettled([
      this.pool.connect(access, waitForHost),
      waitForHost ? sleep(QUIET_MILLISECONDS) : this.readsEnd(),
    ]);
    this.open.delete(host);
    if (connected.status === "rejected") {
      throw connected.reason;
    }
    const list = [...scripts.values()].map(({ script }) => script);
    const reply = await this.pool.exchange(access, {
      remoteCommand: probeCommand(
        DECIDED + renderProbes(list, IDLE_SECONDS),
        IDLE_SECONDS * (list.length + 1),
      ),
      scripts: list.length,
      waitForHost,
    });
    const { files, ended } = reply;
    if (files === undefined) throw unusable(access, reply.stderr.trim().slice(-500), ended);
    trace({ event: "read", host: access.host, cpuSeconds: cpuSecondsOf(files) });
    return list.map((_, i) => answerOf(files, i) as Answer);
  }

  private async readsEnd(): Promise<void> {
    const latest = performance.now() + WINDOW_MILLISECONDS;
    for (;;) {
      const end = Math.min(this.lastRead + QUIET_MILLISECONDS, latest);
      const rest = end - performance.now();
      if (rest <= 0) return;
      await sleep(rest);
    }
  }
}
