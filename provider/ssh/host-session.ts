import type { HostAccess } from "../access";
import { guarded } from "../guard/guarded";
import type { Answer, Reader, RunOptions, Script, Session } from "../kind";
import type { Pool } from "./pool";
import type { Probes } from "./probes";
import { run, type RunContext } from "./run";

interface SessionContext extends RunContext {
  readonly progress: Session["progress"];
  readonly waitForHost: boolean;
  /**
   * Throws for a host that this session must neither read nor change.
   * @default absent: it may use any
   */
  readonly admit?: (reader: Reader, access: HostAccess) => Promise<void>;
}

/** Reads and changes hosts on behalf of one operation. A read uses only the `Reader` half of it. */
export class HostSession implements Session {
  readonly signal: AbortSignal;
  private readonly reader: Reader = {
    probe: (access, script) => this.probes.ask(access, script, this.context.waitForHost),
  };

  constructor(
    private readonly pool: Pool,
    private readonly probes: Probes,
    private readonly context: SessionContext,
  ) {
    this.signal = context.signal;
  }

  async probe(access: HostAccess, script: Script): Promise<Answer> {
    // Together, so that both take one round trip.
    const [answer] = await Promise.all([this.reader.probe(access, script), this.admit(access)]);
    return answer;
  }

  async run(access: HostAccess, script: Script, options: RunOptions = {}): Promise<Answer> {
    await this.admit(access);
    const { pool } = this;
    const context = {
      signal: options.signal ?? this.signal,
      progress: options.onProgress ?? ((text: string) => this.progress(text)),
    };
    const apply = (wrapped: Script) => run(pool, access, wrapped, options, context);
    const { guard } = options;
    return guard === undefined ? apply(script) : guarded(pool, access, script, guard, apply);
  }

  private admit(access: HostAccess): Promise<void> | undefined {
    return this.context.admit?.(this.reader, access);
  }

  progress(text: string, level?: "warning"): void {
    this.context.progress(text, level);
  }
}
