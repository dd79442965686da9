import { setTimeout as pause } from "node:timers/promises";
import { Connections } from "#components/kubernetes/live/api/connections";
import type { Answer } from "#components/kubernetes/live/api/exchange";
import type { Credentials } from "./kubeconfig";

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

/** The original's client library also repeats a request whose connection was closed. */
const MAX_RETRIES = 3;

/** Requests to one cluster over keep-alive connections. */
export class ClusterApi {
  private readonly connections: Connections;

  constructor(private readonly credentials: Credentials) {
    this.connections = new Connections(credentials.server, credentials.tls);
  }

  /**
   * Sends one request and parses the JSON answer; undefined for 404.
   * @throws ApiError, or Error if there is no answer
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
    if (status >= 400) {
      throw new ApiError(status, messageOf(body) ?? `${method} ${path}: HTTP ${status}`);
    }
    return body === "" ? {} : JSON.parse(body);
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
    for (let retries = 0; ; retries++) {
      try {
        return await this.connections.exchange(path, options, limit, sent?.text);
      } catch (error) {
        const wasClosed =
          (error as NodeJS.ErrnoException).code === "ECONNRESET" ||
          /socket hang up|ECONNRESET/.test(String(error));
        if (method === "POST" || !wasClosed || retries === MAX_RETRIES)
          throw new Error(`${server}: ${(error as Error).message}`);
        await pause(retries * 1000);
      }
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
