import { readFileSync } from "node:fs";
import { afterAll } from "vitest";
import { parse } from "yaml";
import type { HostAccess } from "#provider/access";
import { HostSession } from "#provider/ssh/host-session";
import { Pool } from "#provider/ssh/pool";
import { Probes } from "#provider/ssh/probes";
import { raiseOwnSite } from "./own-site";
import { LabSite } from "./site";

const stack = "plain";
const host = "plain";

/** One engine's view of a host: its own pool, and the progress that was reported. */
export interface Engine {
  readonly pool: Pool;
  readonly session: HostSession;
  readonly progress: string[];
  readonly abort: AbortController;
}

/** A twin host that is changed through the provider's own kinds, and broken from outside. */
export class TestHost {
  private constructor(
    private readonly site: LabSite,
    readonly access: HostAccess,
  ) {}

  /** Creates a site of one host without a role, which is removed after the test file. */
  static async raise(): Promise<TestHost> {
    const site = await raiseOwnSite(stack, { [host]: [] });
    const overlay = parse(readFileSync(site.environment["CROFT_OVERLAY"] ?? "", "utf8")) as {
      hosts: Record<string, Omit<HostAccess, "host">>;
    };
    const { address, port, user, hostKey } = overlay.hosts[host]!;
    return new TestHost(site, { host, address, port, user, hostKey });
  }

  /** An engine's session, as an operation has it; closed after the test file. */
  engine(): Engine {
    const pool = new Pool(this.site.environment);
    engines.push(pool);
    const abort = new AbortController();
    const progress: string[] = [];
    const session = new HostSession(pool, new Probes(pool), {
      waitForHost: true,
      signal: abort.signal,
      progress: (text) => progress.push(text),
    });
    return { pool, session, progress, abort };
  }

  /** Runs `npm run lab -- fault VERB`. */
  fault(...args: readonly string[]): Promise<string> {
    return this.site.lab("fault", ...args, host);
  }

  /** What a shell text prints, through a separate connection. */
  async sh(text: string): Promise<string> {
    const { pool, session } = this.engine();
    try {
      return (await session.probe(this.access, { text })).stdout.trim();
    } finally {
      await pool.close();
    }
  }
}

const engines: Pool[] = [];
afterAll(async () => {
  await Promise.all(engines.map((pool) => pool.close()));
  await LabSite.remove(stack);
});
