import { setTimeout as pause } from "node:timers/promises";
import { Connections } from "../../../components/kubernetes/live/api/connections";
import type { Answer } from "../../../components/kubernetes/live/api/exchange";
import type { Credentials } from "./kubeconfig";

/** The cluster did not answer, or is not ready. */
export class UnreachableError extends Error {
  constructor(server: string, reason: string) {
    super(`configured Kubernetes cluster is unreachable: ${server}: ${reason}`);
    this.name = "UnreachableError";
  }
}

/** The cluster refused a request. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
    this.name = "ApiError";
  }
}

export type Verb = "GET" | "POST" | "PATCH" | "DELETE";

interface Body {
  readonly text: string;
  readonly contentType: string;
}

const READ_MILLISECONDS = 10_000;
/** A write waits for etcd's disks. This is also the API server's own timeout. */
const WRITE_MILLISECONDS = 60_000;

/** Status codes of a load balancer, or of an API server that is still starting. */
const NOT_NOW = new Set([502, 503, 504]);

/** Requests to one cluster over keep-alive connections. */
export class ClusterApi {
  private readonly connections: Connections;

  constructor(private readonly credentials: Credentials) {
    this.connections = new Connections(credentials.server, credentials.tls);
  }

  /**
   * Sends one request and parses the JSON answer; undefined for 404.
   * @throws UnreachableError, ApiError
   */
  async request(
    method: Verb,
    path: string,
    accept = "application/json",
    sent?: Body,
  ): Promise<unknown> {
    const { status, body } = await this.send(method, path, accept, sent);
    if (status === 404) {
      return undefined;
    }
    if (NOT_NOW.has(status)) {
      throw new UnreachableError(this.credentials.server, `HTTP ${status}`);
    }
    if (status >= 400) {
      throw new ApiError(status, messageOf(body) ?? `${method} ${path}: HTTP ${status}`);
    }
    return body === "" ? {} : JSON.parse(body);
  }

  /**
   * Waits until the cluster is ready, for changes that follow right after a change of the cluster itself.
   * @throws UnreachableError with the last reason at the timeout
   */
  async ready(milliseconds: number, signal: AbortSignal): Promise<void> {
    const end = Date.now() + milliseconds;
    for (;;) {
      try {
        const { status } = await this.send("GET", "/readyz", "*/*");
        // Waiting does not help with rejected credentials; the request that follows reports what is wrong.
        if (status === 200 || status === 401 || status === 403) return;
        throw new UnreachableError(this.credentials.server, `/readyz answers HTTP ${status}`);
      } catch (error) {
        if (Date.now() > end || signal.aborted) throw error;
      }
      await pause(1000, undefined, { signal }).catch(() => undefined);
    }
  }

  close(): void {
    this.connections.close();
  }

  private async send(method: string, path: string, accept: string, sent?: Body): Promise<Answer> {
    const { server, headers } = this.credentials;
    const about = sent && {
      "content-type": sent.contentType,
      "content-length": Buffer.byteLength(sent.text),
    };
    const options = { method, headers: { ...headers, accept, ...about } };
    const limit = method === "GET" ? READ_MILLISECONDS : WRITE_MILLISECONDS;
    const attempt = () => this.connections.exchange(path, options, limit, sent?.text);
    try {
      return await attempt().catch((error: unknown) => {
        // A load balancer may close a kept connection just when it is used again.
        if (method === "POST" || !/socket hang up|ECONNRESET/.test(String(error))) throw error;
        return attempt();
      });
    } catch (error) {
      throw new UnreachableError(server, (error as Error).message);
    }
  }
}

function messageOf(body: string): string | undefined {
  try {
    const status = JSON.parse(body) as { message?: unknown };
    return typeof status.message === "string" ? status.message : undefined;
  } catch {
    return undefined;
  }
}
