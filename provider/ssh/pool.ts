import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "ssh2";
import type { HostAccess } from "../access";
import { trace } from "../trace";
import type { RemoteCommand } from "./boot";
import { type Credentials, findCredentials } from "./credentials";
import { dial, isAway, isStarting } from "./dial";
import { type Failure, OfflineError, UnreachableError } from "./errors";
import { exchange, type Exchange, type Reply } from "./exchange";
import { Slots } from "./slots";

/** OpenSSH allows 10 sessions per connection by default (MaxSessions). Two are spare: an ended session may still count. */
const CHANNELS = 8;
/** How long a request waits for a session that the server refuses although no other request of ours is running there. */
const SESSION_MILLISECONDS = 5_000;
/** Concurrent handshakes: they share one thread, and hundreds at once would exceed each other's time limit. */
const HANDSHAKES = 32;
/** How long a change waits for a host that is still starting. */
const TIMEOUT_MILLISECONDS = 15_000;
/** How long a change waits for a host that was connected before, since work continues there. Less than SILENT_SECONDS. */
const RETURN_MILLISECONDS = 90_000;
/** How many connections are tried if each turns out to be dead before it takes the request. */
const ATTEMPTS = 3;
/** How long cancelled requests may take to tell their hosts. */
const GOODBYE_MILLISECONDS = 2_500;
/** For this long, a change does not dial an unreachable host again: resources of one host fail together. */
const MEMORY_MILLISECONDS = 5_000;

export interface PoolRequest extends Omit<Exchange, "user"> {
  /** Number of scripts in the request, for the trace. */
  readonly scripts: number;
  /** True for changes: wait for a host that is still starting, and dial again after earlier failures. */
  readonly patient: boolean;
}

interface Line {
  readonly slots: Slots;
  /** Requests that hold a slot but are being refused a session by the server. */
  refused: number;
  /** True from a successful connection until reconnecting fails. */
  known: boolean;
  client?: Promise<Client> | undefined;
  failure?: { readonly error: UnreachableError; readonly at: number } | undefined;
}

/** One connection per host, opened when first needed and kept for the life of the process. */
export class Pool {
  private readonly lines = new Map<string, Line>();
  private readonly dials = new Set<Promise<unknown>>();
  private readonly requests = new Set<Promise<unknown>>();
  private readonly engine = randomBytes(4).toString("hex");
  private works = 0;
  private readonly handshakes = new Slots(HANDSHAKES);
  private credentials: Credentials | undefined;

  constructor(
    private readonly env: NodeJS.ProcessEnv = process.env,
    private readonly connectMilliseconds?: number,
  ) {}

  /** A unique name for one piece of work: the engine that orders it, and a number. */
  nextWork(): string {
    this.works += 1;
    return `${this.engine}-${this.works}`;
  }

  /**
   * One round trip to a host.
   * @throws UnreachableError, OfflineError
   */
  exchange(access: HostAccess, request: PoolRequest): Promise<Reply> {
    const line = this.line(access);
    const reply = line.slots.use(() => this.deliver(access, line, request));
    this.requests.add(reply);
    const forget = () => this.requests.delete(reply);
    reply.then(forget, forget);
    return reply;
  }

  private async deliver(access: HostAccess, line: Line, request: PoolRequest): Promise<Reply> {
    for (let attempt = 1; ; attempt += 1) {
      const client = await this.connect(access, request.patient);
      const started = Date.now();
      try {
        return await this.converse(line, client, { ...request, user: access.user });
      } catch (error) {
        // A dead connection has taken nothing over, so the request can go through another one.
        if (request.patient && !isChannelRefusal(error) && attempt < ATTEMPTS) continue;
        const reason = error instanceof Error ? error.message : String(error);
        throw new UnreachableError([{ access, step: "opening a channel", reason }]);
      } finally {
        const milliseconds = Date.now() - started;
        trace({ event: "trip", host: access.host, scripts: request.scripts, milliseconds });
      }
    }
  }

  /**
   * One exchange. An sshd that allows fewer sessions per connection than we use refuses the channel before anything has
   * run. Then we wait for one of our sessions to end, and use fewer from then on.
   */
  private async converse(line: Line, client: Client, request: Exchange): Promise<Reply> {
    let deadline = Date.now() + SESSION_MILLISECONDS;
    for (let refusals = 1; ; refusals += 1) {
      try {
        return await exchange(client, request);
      } catch (error) {
        if (line.slots.held > line.refused + 1) deadline = Date.now() + SESSION_MILLISECONDS;
        if (!isChannelRefusal(error) || Date.now() > deadline) throw error;
        // The first refusal may be due to a session of ours that has ended but is not cleaned up yet.
        if (refusals === 2) line.slots.shrink();
        line.refused += 1;
        await sleep(50);
        line.refused -= 1;
      }
    }
  }

  /**
   * One round trip over a connection opened only for it, which proves that a new one can be opened.
   * @throws UnreachableError
   */
  async afresh(access: HostAccess, program: RemoteCommand): Promise<Reply> {
    this.credentials ??= findCredentials(this.env);
    const client = await dial(access, this.credentials, await this.through(access, true));
    try {
      return await exchange(client, { program, user: access.user });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new UnreachableError([{ access, step: "opening a channel", reason }]);
    } finally {
      client.end();
    }
  }

  /** Returns the host's connection, and opens it first if there is none. */
  async connect(access: HostAccess, patient: boolean): Promise<Client> {
    if (access.offline === true) {
      throw new OfflineError([access.host], access.stopped === true ? "stopped" : "offline");
    }
    const line = this.line(access);
    const memory = patient ? MEMORY_MILLISECONDS : Infinity;
    if (line.failure !== undefined && Date.now() - line.failure.at < memory) {
      throw line.failure.error;
    }
    line.client ??= this.open(access, line, patient);
    return line.client;
  }

  /** Resolves when no connection is being opened, so that one error can name all hosts that failed. */
  async settled(): Promise<void> {
    while (this.dials.size > 0) {
      await Promise.allSettled(this.dials);
    }
  }

  /** The last failure of every host that cannot be reached. */
  failures(): readonly Failure[] {
    return [...this.lines.values()].flatMap((line) => line.failure?.error.failures ?? []);
  }

  /** Waits briefly for cancelled requests: their hosts have to be told. */
  async close(): Promise<void> {
    const patience = new AbortController();
    const late = sleep(GOODBYE_MILLISECONDS, undefined, { signal: patience.signal });
    await Promise.race([Promise.allSettled(this.requests), late.catch(() => undefined)]);
    patience.abort();
    for (const line of this.lines.values()) {
      line.client?.then((client) => client.end()).catch(() => undefined);
    }
    this.lines.clear();
  }

  private open(access: HostAccess, line: Line, patient: boolean): Promise<Client> {
    const opening = this.dial(access, line, patient).then(
      (client) => {
        line.failure = undefined;
        line.known = true;
        // The next request dials again: the host may have been rebooted.
        client.once("close", () => {
          line.client = undefined;
        });
        return client;
      },
      (error: unknown) => {
        line.client = undefined;
        // Later requests do not wait that long for the host again.
        line.known = false;
        if (error instanceof UnreachableError) {
          line.failure = { error, at: Date.now() };
        }
        throw error;
      },
    );
    this.dials.add(opening);
    const forget = () => this.dials.delete(opening);
    opening.then(forget, forget);
    return opening;
  }

  private async dial(access: HostAccess, line: Line, patient: boolean): Promise<Client> {
    const credentials = (this.credentials ??= findCredentials(this.env));
    const deadline = Date.now() + (line.known ? RETURN_MILLISECONDS : TIMEOUT_MILLISECONDS);
    for (;;) {
      try {
        // Before taking a slot for the handshake, since the jump host's own handshake needs one.
        const through = await this.through(access, patient);
        return await this.handshakes.use(() =>
          dial(access, credentials, through, this.connectMilliseconds),
        );
      } catch (error) {
        const passing = line.known ? isAway(error) : isStarting(error);
        if (!patient || !passing || Date.now() > deadline) {
          throw error;
        }
        await sleep(500);
      }
    }
  }

  /** The connection to a host's jump host, which also serves the jump host's own resources. */
  private async through(access: HostAccess, patient: boolean): Promise<Client | undefined> {
    const { jump } = access;
    if (jump === undefined) return undefined;
    try {
      return await this.connect(jump, patient);
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      const step = `connecting through ${jump.host}`;
      throw new UnreachableError([{ access, step, reason: `${jump.host} cannot be reached` }]);
    }
  }

  private line(access: HostAccess): Line {
    const key = wayTo(access);
    let line = this.lines.get(key);
    if (line === undefined) {
      line = { slots: new Slots(CHANNELS), refused: 0, known: false };
      this.lines.set(key, line);
    }
    return line;
  }
}

function isChannelRefusal(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith("(SSH) Channel open failure: open");
}

/** Everything that determines which connection serves a host. */
function wayTo({ user, address, port, hostKey, jump }: HostAccess): string {
  return `${user}@${address}:${port} ${hostKey}${jump === undefined ? "" : ` < ${wayTo(jump)}`}`;
}
