import type { HostAccess } from "../access";
import { guarded } from "../guard/guarded";
import type { Answer, RunOptions, Script, Session } from "../kind";
import type { Pool } from "./pool";
import type { Probes } from "./probes";
import { run, type RunContext } from "./run";

/** Reads and changes hosts on behalf of one operation. A read uses only the `Reader` half of it. */
export class HostSession implements Session {
  readonly signal: AbortSignal;

  constructor(
    private readonly pool: Pool,
    private readonly probes: Probes,
    private readonly context: RunContext &
      Pick<Session, "progress"> & { readonly waitForHost: boolean },
  ) {
    this.signal = context.signal;
  }

  probe(access: HostAccess, script: Script): Promise<Answer> {
    return this.probes.ask(access, script, this.context.waitForHost);
  }

  run(access: HostAccess, script: Script, options: RunOptions = {}): Promise<Answer> {
    const { pool } = this;
    const context = {
      signal: options.signal ?? this.signal,
      progress: options.onProgress ?? ((text: string) => this.progress(text)),
    };
    const apply = (wrapped: Script) => run(pool, access, wrapped, options, context);
    const { guard } = options;
    return guard === undefined ? apply(script) : guarded(pool, access, script, guard, apply);
  }

  progress(text: string, level?: "warning"): void {
    this.context.progress(text, level);
  }
}
