import { Connections } from "./connections";
import type { Answer } from "./exchange";
import type { SilentApiError } from "./api";
import { KubernetesApi, type Request } from "./api";
import { type Credentials, credentialsOf } from "./kubeconfig";

/**
 * The connections of all that are open, by server and credentials. A preview has one for each
 * release.
 */
const shared = new Map<
  string,
  { readonly connections: Connections; readonly users: Set<HttpsApi> }
>();

/** Long enough for a Raspberry Pi that is busy. */
const defaultMilliseconds = 10_000;

/**
 * From the workstation, over keep-alive connections. Close it, or its connections stay open. The
 * first request without a response aborts the others, since each would only wait for its timeout.
 */
export class HttpsApi extends KubernetesApi {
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
    super();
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

  close(): void {
    this.silent("closed");
    const users = shared.get(this.key)?.users;
    if (!users?.delete(this) || users.size > 0) return;
    shared.delete(this.key);
    this.connections.close();
  }

  protected override silent(reason: string): SilentApiError {
    const error = super.silent(reason);
    this.silence.abort(error);
    return error;
  }

  protected async send(request: Request): Promise<Answer> {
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

/**
 * Opens the API for the work, and closes it afterwards.
 * @param milliseconds the timeout of each request
 */
export function withApi<T>(
  kubeconfig: string,
  work: (api: KubernetesApi) => Promise<T>,
  milliseconds?: number,
): Promise<T> {
  const api = new HttpsApi(credentialsOf(kubeconfig), undefined, undefined, milliseconds);
  return work(api).finally(() => api.close());
}
