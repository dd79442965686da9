import { expect } from "vitest";
import type { Request } from "#components/kubernetes/live/api/api";
import type { HostAccess } from "#provider/access";
import type { Answer, RunOptions, Script, Session } from "#provider/kind";
import { answerOverSsh } from "./canned-api";

export interface Ran {
  readonly host: string;
  readonly script: Script;
  readonly stdin: string;
}

/** Facts of each host, and its output under "stdout". A host without an entry cannot be reached. */
export type Hosts = Readonly<Record<string, Readonly<Record<string, string>>>>;

/**
 * Answers every read of a host with the same facts, and records what was run. It proves nothing
 * about the scripts.
 */
export class FakeSession implements Session {
  readonly ran: Ran[] = [];
  private readonly controller = new AbortController();
  readonly signal = this.controller.signal;

  /** @param api answers the requests to the Kubernetes API. @default absent: it does not answer */
  constructor(
    private readonly hosts: Hosts,
    private readonly api?: (request: Request) => unknown,
  ) {}

  async probe({ host }: HostAccess, script: Script = { text: "" }): Promise<Answer> {
    const facts = this.hosts[host];
    if (facts === undefined) throw new Error(`${host} cannot be reached`);
    if (script.vars?.["method"])
      return this.api
        ? answerOverSsh(this.api, script)!
        : { code: 7, stdout: "", stderr: "", facts };
    return { code: 0, stdout: facts["stdout"] ?? "", stderr: "", facts };
  }

  async run(access: HostAccess, script: Script, options: RunOptions = {}): Promise<Answer> {
    this.ran.push({ host: access.host, script, stdin: String(options.stdin ?? "") });
    return this.probe(access, script);
  }

  progress(): void {}

  /** Cancels whatever is still waiting. */
  cancel(): void {
    this.controller.abort();
  }
}

export function access(host: string, more: Partial<HostAccess> = {}): HostAccess {
  return { host, address: "192.0.2.1", port: 22, user: "root", hostKey: "ssh-ed25519 A", ...more };
}

/**
 * Waits for this many scripts, and then cancels: the fake cannot answer what the update waits for
 * next.
 */
export async function begun(session: FakeSession, update: Promise<unknown>, scripts: number) {
  const end = update.catch(() => undefined);
  await expect.poll(() => session.ran.length).toBe(scripts);
  session.cancel();
  await end;
}
