import { Connections } from "./connections";
import type { Answer } from "./exchange";
import type { Credentials } from "./kubeconfig";

/** The API did not answer, or asked to try again later. */
export class SilentApiError extends Error {
  constructor(server: string, reason: string) {
    super(`${server}: ${reason}`);
    this.name = "SilentApiError";
  }
}

/** The API refused a request. */
export class RefusedError extends Error {
  constructor(
    readonly status: number,
    /** The API's one-word reason: "Invalid", "Forbidden". */
    readonly reason: string,
    message: string,
  ) {
    super(message);
    this.name = "RefusedError";
  }
}

export interface Request {
  readonly method: "DELETE" | "GET" | "PATCH" | "POST" | "PUT";
  /** "/api/v1/namespaces/web/services/visits?dryRun=All" */
  readonly path: string;
  /** @default "application/json" */
  readonly accept?: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** Media type of the body. */
  readonly type?: string;
}

/** The connections of all that are open, by server and credentials. A preview has one for each release. */
const shared = new Map<
  string,
  { readonly connections: Connections; readonly users: Set<KubernetesApi> }
>();

/** Long enough for a Raspberry Pi that is busy. */
const defaultMilliseconds = 10_000;

/** Status codes by which a load balancer or a starting API server asks the client to retry later. */
const retryLater = new Set([429, 502, 503, 504]);

/**
 * Requests from the workstation to one API server, over keep-alive connections. Close it, or its connections stay open. The
 * first of its requests that gets no response aborts its others, since each would only wait for its own timeout.
 *
 * `@kubernetes/client-node` is not used, since every preview would wait for it to load.
 */
export class KubernetesApi {
  private readonly key: string;
  private readonly connections: Connections;
  private readonly silence = new AbortController();

  /**
   * @param server instead of the credentials' own, with the same certificate
   * @param name in the server's certificate. @default the address itself
   * @param milliseconds for each request
   */
  constructor(
    private readonly credentials: Credentials,
    readonly server = credentials.server,
    name?: string,
    private readonly milliseconds = defaultMilliseconds,
  ) {
    this.key = JSON.stringify([server, name, ...Object.values(credentials.tls).map(String)]);
    const tls = { ...credentials.tls, ...(name === undefined ? {} : { servername: name }) };
    const entry = shared.get(this.key) ?? {
      connections: new Connections(server, tls),
      users: new Set(),
    };
    shared.set(this.key, entry);
    entry.users.add(this);
    this.connections = entry.connections;
  }

  /**
   * One request, answered as JSON; undefined if the object does not exist.
   * @throws SilentApiError, RefusedError
   */
  async request<T>(request: Request): Promise<T | undefined> {
    const { status, body } = await this.send(request);
    if (status === 404) return undefined;
    if (retryLater.has(status)) throw this.silent(`HTTP ${status}`);
    const answer = parsed(body);
    if (status < 400 && answer !== undefined) return answer as T;
    const { reason = `HTTP ${status}`, message = reason } = (answer ?? {}) as Partial<RefusedError>;
    throw new RefusedError(status, reason, message);
  }

  /** A response that is plain text, such as a container's log; undefined if the API has none. @throws SilentApiError */
  async text(path: string): Promise<string | undefined> {
    const request = { method: "GET", path, accept: "*/*" } as const;
    const { status, body } = await this.send(request);
    return status === 200 ? body : undefined;
  }

  close(): void {
    this.silent("closed");
    const users = shared.get(this.key)?.users;
    if (!users?.delete(this) || users.size > 0) return;
    shared.delete(this.key);
    this.connections.close();
  }

  private silent(reason: string): SilentApiError {
    const error = new SilentApiError(this.server, reason);
    this.silence.abort(error);
    return error;
  }

  private async send(request: Request): Promise<Answer> {
    const { method, path, accept = "application/json", body, type } = request;
    const { token } = this.credentials;
    const headers = {
      accept,
      ...(type === undefined ? {} : { "content-type": type }),
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    };
    const { signal } = this.silence;
    signal.throwIfAborted();
    const options = { method, headers, signal };
    const text = body === undefined ? undefined : JSON.stringify(body);
    try {
      return await this.connections.exchange(path, options, this.milliseconds, text);
    } catch (error) {
      signal.throwIfAborted();
      throw this.silent((error as Error).message);
    }
  }
}

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}
