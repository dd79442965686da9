import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "ssh2";
import type { HostAccess } from "../access";
import { trace } from "../trace";
import type { RemoteCommand } from "./boot";
import { isAway, isStarting, openConnection } from "./connect";
import { Keyring } from "./credentials";
import { type Failure, OfflineError, UnreachableError } from "./errors";
import { exchange, type Exchange, type Reply } from "./exchange";
import { Slots } from "./slots";

/**
 * OpenSSH allows 10 sessions per connection by default (MaxSessions). Two are spare: an ended
 * session may still count.
 */
const CHANNELS = 8;
/**
 * How long a request waits for a session that the server refuses although no other request of ours
 * is running there.
 */
const SESSION_MILLISECONDS = 5_000;
/**
 * Concurrent handshakes: they share one thread, and hundreds at once would exceed each other's
 * timeout.
 */
const HANDSHAKES = 32;
/** How long a change waits for a host that is still starting. */
const TIMEOUT_MILLISECONDS = 15_000;
/**
 * How long a change waits for a host that was connected before, since work continues there. Less
 * than SILENT_SECONDS.
 */
const RETURN_MILLISECONDS = 90_000;
/** How many connections are tried if each turns out to be dead before it takes the request. */
const ATTEMPTS = 3;
/** How long cancelled requests may take to notify their hosts. */
const CANCEL_MILLISECONDS = 2_500;
/**
 * For this long, a change does not retry an unreachable host: resources of one host fail together.
 */
const RETRY_AFTER_MILLISECONDS = 5_000;

export interface PoolRequest extends Omit<Exchange, "user"> {
  /** Number of scripts in the request, for the trace. */
  readonly scripts: number;
  /**
   * True for changes: wait for a host that is still starting, and reconnect after earlier failures.
   */
  readonly waitForHost: boolean;
}

interface Connection {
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
  private readonly connections = new Map<string, Connection>();
  private readonly connecting = new Set<Promise<unknown>>();
  private readonly requests = new Set<Promise<unknown>>();
  private readonly engine = randomBytes(4).toString("hex");
  private works = 0;
  private readonly handshakes = new Slots(HANDSHAKES);
  readonly keyring: Keyring;

  constructor(
    env: NodeJS.ProcessEnv = process.env,
    private readonly connectMilliseconds?: number,
  ) {
    this.keyring = new Keyring(env);
  }

  /** A unique name for one piece of work: the engine that requests it, and a number. */
  nextWork(): string {
    this.works += 1;
    return `${this.engine}-${this.works}`;
  }

  /**
   * One round trip to a host.
   * @throws UnreachableError, OfflineError
   */
  exchange(access: HostAccess, request: PoolRequest): Promise<Reply> {
    const connection = this.connection(access);
    const reply = connection.slots.use(() => this.deliver(access, connection, request));
    this.requests.add(reply);
    const forget = () => this.requests.delete(reply);
    reply.then(forget, forget);
    return reply;
  }

  private async deliver(
    access: HostAccess,
    connection: Connection,
    request: PoolRequest,
  ): Promise<Reply> {
    for (let attempt = 1; ; attempt += 1) {
      const client = await this.connect(access, request.waitForHost);
      const started = Date.now();
      try {
        return await this.converse(connection, client, { ...request, user: access.user });
      } catch (error) {
        // A dead connection has not accepted the request, so it can be sent over another one.
        if (request.waitForHost && !isChannelRefusal(error) && attempt < ATTEMPTS) continue;
        const reason = error instanceof Error ? error.message : String(error);
        throw new UnreachableError([{ access, step: "opening a channel", reason }]);
      } finally {
        const milliseconds = Date.now() - started;
        trace({ event: "trip", host: access.host, scripts: request.scripts, milliseconds });
      }
    }
  }

  /**
   * One exchange. An sshd that allows fewer sessions per connection than we use refuses the channel
   * before anything has run. Then we wait for one of our sessions to end, and use fewer from then
   * on.
   */
  private async converse(
    connection: Connection,
    client: Client,
    request: Exchange,
  ): Promise<Reply> {
    let deadline = Date.now() + SESSION_MILLISECONDS;
    for (let refusals = 1; ; refusals += 1) {
      try {
        return await exchange(client, request);
      } catch (error) {
        if (connection.slots.held > connection.refused + 1)
          deadline = Date.now() + SESSION_MILLISECONDS;
        if (!isChannelRefusal(error) || Date.now() > deadline) throw error;
        // The first refusal may be due to a session of ours that has ended but is not cleaned up
        // yet.
        if (refusals === 2) connection.slots.shrink();
        connection.refused += 1;
        await sleep(50);
        connection.refused -= 1;
      }
    }
  }

  /**
   * One round trip over a connection opened only for it, which proves that a new one can be opened.
   * @throws UnreachableError
   */
  async afresh(access: HostAccess, remoteCommand: RemoteCommand): Promise<Reply> {
    const credentials = await this.keyring.credentialsFor(access);
    const client = await openConnection(access, credentials, await this.through(access, true));
    try {
      return await exchange(client, { remoteCommand, user: access.user });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new UnreachableError([{ access, step: "opening a channel", reason }]);
    } finally {
      client.end();
    }
  }

  /** Returns the host's connection, and opens it first if there is none. */
  async connect(access: HostAccess, waitForHost: boolean): Promise<Client> {
    if (access.offline === true) {
      throw new OfflineError([access.host], access.stopped === true ? "stopped" : "offline");
    }
    const connection = this.connection(access);
    const retryAfter = waitForHost ? RETRY_AFTER_MILLISECONDS : Infinity;
    if (connection.failure !== undefined && Date.now() - connection.failure.at < retryAfter) {
      throw connection.failure.error;
    }
    connection.client ??= this.open(access, connection, waitForHost);
    return connection.client;
  }

  /**
   * Resolves when no connection is being opened, so that one error can name all hosts that failed.
   */
  async settled(): Promise<void> {
    while (this.connecting.size > 0) {
      await Promise.allSettled(this.connecting);
    }
  }

  /** The last failure of every host that cannot be reached. */
  failures(): readonly Failure[] {
    return [...this.connections.values()].flatMap(
      (connection) => connection.failure?.error.failures ?? [],
    );
  }

  /** Waits briefly for cancelled requests: their hosts have to be notified. */
  async close(): Promise<void> {
    const timer = new AbortController();
    const late = sleep(CANCEL_MILLISECONDS, undefined, { signal: timer.signal });
    await Promise.race([Promise.allSettled(this.requests), late.catch(() => undefined)]);
    timer.abort();
    for (const connection of this.connections.values()) {
      connection.client?.then((client) => client.end()).catch(() => undefined);
    }
    this.connections.clear();
  }

  private open(access: HostAccess, connection: Connection, waitForHost: boolean): Promise<Client> {
    const opening = this.connectWithRetries(access, connection, waitForHost).then(
      (client) => {
        connection.failure = undefined;
        connection.known = true;
        // The next request reconnects: the host may have been rebooted.
        client.once("close", () => {
          connection.client = undefined;
        });
        return client;
      },
      (error: unknown) => {
        connection.client = undefined;
        // Later requests do not wait that long for the host again.
        connection.known = false;
        if (error instanceof UnreachableError) {
          connection.failure = { error, at: Date.now() };
        }
        throw error;
      },
    );
    this.connecting.add(opening);
    const forget = () => this.connecting.delete(opening);
    opening.then(forget, forget);
    return opening;
  }

  private async connectWithRetries(
    access: HostAccess,
    connection: Connection,
    waitForHost: boolean,
  ): Promise<Client> {
    const credentials = await this.keyring.credentialsFor(access);
    const deadline = Date.now() + (connection.known ? RETURN_MILLISECONDS : TIMEOUT_MILLISECONDS);
    for (;;) {
      try {
        // Before taking a slot for the handshake, since the jump host's own handshake needs one.
        const through = await this.through(access, waitForHost);
        return await this.handshakes.use(() =>
          openConnection(access, credentials, through, this.connectMilliseconds),
        );
      } catch (error) {
        const transient = connection.known ? isAway(error) : isStarting(error);
        if (!waitForHost || !transient || Date.now() > deadline) {
          throw error;
        }
        await sleep(500);
      }
    }
  }

  /** The connection to a host's jump host, which also serves the jump host's own resources. */
  private async through(access: HostAccess, waitForHost: boolean): Promise<Client | undefined> {
    const { jump } = access;
    if (jump === undefined) return undefined;
    try {
      return await this.connect(jump, waitForHost);
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      const step = `connecting through ${jump.host}`;
      throw new UnreachableError([{ access, step, reason: `${jump.host} cannot be reached` }]);
    }
  }

  private connection(access: HostAccess): Connection {
    const key = connectionKey(access);
    let connection = this.connections.get(key);
    if (connection === undefined) {
      connection = { slots: new Slots(CHANNELS), refused: 0, known: false };
      this.connections.set(key, connection);
    }
    return connection;
  }
}

function isChannelRefusal(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith("(SSH) Channel open failure: open");
}

/** Everything that determines which connection serves a host. */
function connectionKey({ user, address, port, hostKey, jump }: HostAccess): string {
  return `${user}@${address}:${port} ${hostKey}${jump === undefined ? "" : ` < ${connectionKey(jump)}`}`;
}
