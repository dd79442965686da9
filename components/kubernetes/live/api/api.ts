import type { Answer } from "./exchange";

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

/**
 * Status codes by which a load balancer or a starting API server asks the client to retry later.
 */
const retryLater = new Set([429, 502, 503, 504]);

const json = "application/json";

/**
 * The Kubernetes API, by paths. Its transports are `HttpsApi` and `SshApi`. A request answers
 * undefined if its object does not exist, and throws SilentApiError or RefusedError.
 *
 * `@kubernetes/client-node` is not used, since every preview would wait for it to load.
 */
export abstract class KubernetesApi {
  /** For messages, and for telling two APIs apart. */
  abstract readonly server: string;

  /** @throws SilentApiError */
  protected abstract send(request: Request): Promise<Answer>;

  async request<T>(request: Request): Promise<T | undefined> {
    const { status, body } = await this.send(request);
    if (status === 404) return undefined;
    if (retryLater.has(status)) throw this.silent(`HTTP ${status}`);
    const answer = parsed(body);
    if (status < 400 && answer !== undefined) return answer as T;
    const { reason = `HTTP ${status}`, message = reason } = (answer ?? {}) as Partial<RefusedError>;
    throw new RefusedError(status, reason, message);
  }

  get<T>(path: string, accept = json): Promise<T | undefined> {
    return this.request({ method: "GET", path, accept });
  }

  /** The objects of a collection. */
  async list<T>(path: string): Promise<readonly T[]> {
    return (await this.get<{ readonly items?: readonly T[] }>(path))?.items ?? [];
  }

  /** A response that is plain text, such as a container's log; undefined if the API has none. */
  async text(path: string): Promise<string | undefined> {
    const { status, body } = await this.send({ method: "GET", path, accept: "*/*" });
    return status === 200 ? body : undefined;
  }

  create<T>(collection: string, body: unknown): Promise<T | undefined> {
    return this.request({ method: "POST", path: collection, type: json, body });
  }

  replace<T>(path: string, body: unknown): Promise<T | undefined> {
    return this.request({ method: "PUT", path, type: json, body });
  }

  /** A merge patch, which replaces lists as a whole. */
  patch<T>(path: string, body: unknown): Promise<T | undefined> {
    return this.request({ method: "PATCH", path, type: "application/merge-patch+json", body });
  }

  /** A server-side apply, which takes the object's fields from other managers. */
  apply<T>(path: string, body: unknown, query: string): Promise<T | undefined> {
    const type = "application/apply-patch+yaml";
    return this.request({ method: "PATCH", path: `${path}?${query}&force=true`, type, body });
  }

  async delete(path: string): Promise<void> {
    await this.request({ method: "DELETE", path });
  }

  protected silent(reason: string): SilentApiError {
    return new SilentApiError(this.server, reason);
  }
}

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

/** An object of one of Kubernetes' own kinds, whose collection has the kind's regular plural. */
interface Builtin {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Creates or updates objects, in their order. @throws Error if a namespace does not exist */
export async function applyAll(api: KubernetesApi, objects: readonly object[]): Promise<void> {
  for (const object of objects) {
    const {
      apiVersion,
      kind,
      metadata: { name, namespace },
    } = object as Builtin;
    const group = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const plural = `${kind.toLowerCase().replace(/y$/, "ie")}s`;
    const path = `${group}${namespace ? `/namespaces/${namespace}` : ""}/${plural}/${name}`;
    // Earlier versions have written them with kubectl, under its name.
    if ((await api.apply(path, object, "fieldManager=kubectl")) === undefined)
      throw new Error(`${kind} ${name} cannot be created without the namespace ${namespace}`);
  }
}
