import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { passwordSetting } from "../components/addons/registries/schema";

/** The part of `fetch` that is used, so that a test can replace the registry. */
export type Fetch = (url: string, init?: RequestInit) => Promise<Response>;

export interface Login {
  readonly username: string;
  readonly password: string;
}

/** The login for a registry's host; undefined if there is none. */
export type Logins = (host: string) => Promise<Login | undefined>;

/** An image reference taken apart: "ghcr.io/flannel-io/flannel:v1" */
export function splitReference(reference: string): {
  host: string;
  repository: string;
  tag: string;
} {
  const [, host = "", repository = "", tag = ""] = /^([^/]+)\/(.+):([^:/]+)$/.exec(reference) ?? [];
  if (tag === "") throw new Error(`"${reference}" is not an image reference (HOST/NAME:TAG)`);
  return { host, repository, tag };
}

const isLocal = (host: string) => /^(localhost|127\.[\d.]+|\[::1\])(:\d+)?$/.test(host);

/**
 * The origin of the registry for the host in a reference. Docker Hub's images and charts are named
 * after its website. As with other clients, a registry on the workstation itself needs no TLS.
 */
export function registryAt(host: string): string {
  if (isLocal(host)) return `http://${host}`;
  return `https://${host === "docker.io" ? "registry-1.docker.io" : host}`;
}

/** Whether this is one of Docker Hub's two names. */
export const isDockerHub = (host: string) => registryAt(host) === registryAt("docker.io");

/** URL where a registry issues tokens, from its WWW-Authenticate header. */
export function tokenUrl(challenge: string): string | undefined {
  const parameters = Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]),
  ) as Record<string, string>;
  if (!/^bearer /i.test(challenge) || !URL.canParse(parameters["realm"] ?? "")) return undefined;
  const url = new URL(parameters["realm"]!);
  for (const name of ["service", "scope"])
    if (parameters[name] !== undefined) url.searchParams.set(name, parameters[name]);
  return url.href;
}

const manifestTypes = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

/**
 * The most that Amazon ECR and distribution 3.1 accept. Other registries may send fewer, or ignore
 * it.
 */
const tagsPerPage = 1000;

const tagList = z.object({ tags: z.array(z.string()).nullable() });

/** The URL of the next page, from a Link header. @see RFC 8288 */
function nextPage(response: Response, asked: string): string | undefined {
  const [, link] = /<([^>]*)>[^<]*;\s*rel="?next\b/.exec(response.headers.get("link") ?? "") ?? [];
  // After a redirect, it is relative to the URL that answered.
  return link === undefined ? undefined : new URL(link, response.url || asked).href;
}

/** Bytes, and their SHA-256 as 64 hexadecimal digits. */
export interface Content {
  readonly bytes: Buffer;
  readonly sha256: string;
}

/**
 * Reads from registries and chart repositories, and logs in where one asks for it.
 * @see OCI distribution specification, "Pull"; distribution's "Token Authentication Specification"
 */
export class Registries {
  /** The last Authorization header by repository, since one token serves all its requests. */
  private readonly authorizations = new Map<string, string>();
  /**
   * The manifests that were read, by "REPOSITORY@DIGEST". Reading one again would count as another
   * pull.
   */
  private readonly manifests = new Map<string, Content>();

  constructor(
    private readonly logins: Logins = async () => undefined,
    private readonly send: Fetch = (url, init) => fetch(url, init),
  ) {}

  /**
   * The digest for a tag; for an image with several architectures, that of the index. Docker Hub
   * does not count this as a pull.
   * @returns 64 hexadecimal digits
   * @throws Error when the registry refuses or names no digest
   */
  async digest(reference: string): Promise<string> {
    const { host, repository, tag } = splitReference(reference);
    const { headers } = await this.ask(`${host}/${repository}`, `manifests/${tag}`, "HEAD");
    const digest = headers.get("docker-content-digest") ?? "";
    if (!/^sha256:[0-9a-f]{64}$/.test(digest))
      throw new Error(`the registry names no digest for ${reference}`);
    return digest.slice("sha256:".length);
  }

  /**
   * A manifest or blob. One that is named by its digest is verified.
   * @param repository with its host
   * @param reference a tag, or "sha256:..."
   * @throws Error that says what to check
   */
  async content(
    repository: string,
    kind: "manifests" | "blobs",
    reference: string,
  ): Promise<Content> {
    const known = this.manifests.get(`${repository}@${reference}`);
    if (known !== undefined) return known;
    const response = await this.ask(repository, `${kind}/${reference}`, "GET");
    const bytes = Buffer.from(await response.arrayBuffer());
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    if (reference.startsWith("sha256:") && reference !== `sha256:${sha256}`)
      throw new Error(`the registry's content for ${repository}@${reference} has another digest`);
    if (kind === "manifests")
      this.manifests.set(`${repository}@sha256:${sha256}`, { bytes, sha256 });
    return { bytes, sha256 };
  }

  /**
   * All tags of a repository, in no particular order.
   * @param repository with its host
   * @throws Error if any page cannot be read
   * @see OCI distribution specification, "Listing Tags"
   */
  async tags(repository: string): Promise<string[]> {
    const [host = "", ...name] = repository.split("/");
    const first = new URL(`${registryAt(host)}/v2/${name.join("/")}/tags/list?n=${tagsPerPage}`);
    const all = new Set<string>();
    const asked = new Set<string>();
    let url: string | undefined = first.href;
    while (url !== undefined) {
      if (asked.has(url)) throw new Error(`${host} repeats a page of the tags of ${repository}`);
      asked.add(url);
      // A page elsewhere gets neither the registry's token nor its login.
      const { origin, host: other } = new URL(url);
      const response: Response = await (origin === first.origin
        ? this.request(host, repository, url, {})
        : this.request(other, other, url, {}));
      if (!response.ok) throw new Error(await this.refusal(host, repository, response));
      const page = tagList.safeParse(await response.json().catch(() => undefined)).data;
      if (page === undefined) throw new Error(`${host} sends no list of tags for ${repository}`);
      const before = all.size;
      for (const tag of page.tags ?? []) all.add(tag);
      // The Link header is optional: without it, a full page means that there may be more.
      const isFull = all.size - before === tagsPerPage;
      url =
        nextPage(response, url) ??
        (isFull ? `${first.href}&last=${encodeURIComponent(page.tags!.at(-1)!)}` : undefined);
    }
    return [...all];
  }

  /**
   * A file of a chart repository. Like Helm, it gives the login only to the host that it is for.
   */
  async file(url: string): Promise<Buffer> {
    const { host } = new URL(url);
    const response = await this.request(host, host, url, {});
    if (!response.ok) throw new Error(await this.refusal(host, url, response));
    return Buffer.from(await response.arrayBuffer());
  }

  private async ask(repository: string, path: string, method: string): Promise<Response> {
    const [host = "", ...name] = repository.split("/");
    const url = `${registryAt(host)}/v2/${name.join("/")}/${path}`;
    const init = { method, headers: { accept: `${manifestTypes}, */*` } };
    const response = await this.request(host, repository, url, init);
    if (response.ok) return response;
    const reference = path.slice(path.indexOf("/") + 1);
    const what = `${repository}${reference.includes(":") ? "@" : ":"}${reference}`;
    throw new Error(await this.refusal(host, what, response));
  }

  /**
   * `fetch` drops the Authorization header at a redirect to another origin, such as a registry's
   * blob storage.
   */
  private async request(
    host: string,
    scope: string,
    url: string,
    init: RequestInit,
  ): Promise<Response> {
    const attempt = () => this.timed(url, init, this.authorizations.get(scope));
    const response = await attempt();
    if (response.status !== 401) return response;
    const tokens = tokenUrl(response.headers.get("www-authenticate") ?? "");
    const basic = await this.basicFor(host, tokens ?? url);
    if (tokens === undefined) {
      if (basic === undefined) return response;
      this.authorizations.set(scope, basic);
      return attempt();
    }
    const answer = await this.timed(tokens, {}, basic);
    if (!answer.ok) return answer;
    const { token, access_token: other } = (await answer.json()) as Record<string, string>;
    this.authorizations.set(scope, `Bearer ${token ?? other ?? ""}`);
    return attempt();
  }

  private timed(url: string, init: RequestInit, authorization?: string): Promise<Response> {
    const headers = { ...init.headers, ...(authorization && { authorization }) };
    return retryRateLimited(() =>
      this.send(url, { ...init, headers, signal: AbortSignal.timeout(60_000) }),
    );
  }

  private async basicFor(host: string, recipient: string): Promise<string | undefined> {
    const login = await this.logins(host);
    if (login === undefined) return undefined;
    const { protocol, host: to } = new URL(recipient);
    if (protocol !== "https:" && !isLocal(to))
      throw new Error(`${to} asks for the password of ${host} without TLS; serve it over HTTPS`);
    return `Basic ${Buffer.from(`${login.username}:${login.password}`).toString("base64")}`;
  }

  private async refusal(host: string, what: string, { status }: Response): Promise<string> {
    if (status === 404) return `${what} does not exist; check its name and version`;
    const addLogin = `add \`registries: { "${host}": { username: NAME } }\` to the inventory`;
    if (status === 429)
      return isDockerHub(host) && (await this.logins(host)) === undefined
        ? `${host} limits the pulls from your address; try again in some hours, or ${addLogin}`
        : `${host} limits the rate of requests; try again later`;
    if (status !== 401 && status !== 403) return `fetching ${what}: HTTP ${status}`;
    // Docker Hub and others answer 401 for a repository that does not exist, too.
    const login = await this.logins(host);
    return login === undefined
      ? `${what} does not exist, or is private; check its name, or ${addLogin}`
      : `${what} does not exist, or ${host} refuses the user ${login.username}; check its name, and the secret croft:${passwordSetting(host)}`;
  }
}

/** The least wait before each further attempt. ghcr.io's limits pass within milliseconds. */
const BACKOFF_MILLISECONDS = [100, 400, 1600];

/** A longer wait means that a quota is used up, which is better reported at once. */
const MAX_WAIT_MILLISECONDS = 30_000;

/** Zero if the server names no wait. @see RFC 9110, "Retry-After" */
function requestedMilliseconds({ headers }: Response): number {
  const value = headers.get("retry-after") ?? "";
  if (/^\d+(\.\d+)?$/.test(value)) return Number(value) * 1000;
  return Date.parse(value) - Date.now() || 0;
}

/**
 * Repeats a request a few times while it is answered with "429 Too Many Requests".
 * @returns the last response
 */
async function retryRateLimited(send: () => Promise<Response>): Promise<Response> {
  for (const least of BACKOFF_MILLISECONDS) {
    const response = await send();
    const wait = Math.max(least, requestedMilliseconds(response));
    if (response.status !== 429 || wait > MAX_WAIT_MILLISECONDS) return response;
    await response.body?.cancel();
    await sleep(wait);
  }
  return send();
}
