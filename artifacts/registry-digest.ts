/** The part of `fetch` that is used, so that a test can replace the registry. */
export type Fetch = (url: string, init?: RequestInit) => Promise<Response>;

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

/** The registry endpoint for the host in a reference. Docker Hub's images and charts are named after its website. */
export function registryAt(host: string): string {
  return host === "docker.io" ? "registry-1.docker.io" : host;
}

/** URL where a registry issues tokens, from its WWW-Authenticate header. */
export function tokenUrl(challenge: string): string | undefined {
  const parameters = Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, value]),
  ) as Record<string, string>;
  const { realm, ...query } = parameters;
  if (!/^bearer /i.test(challenge) || realm === undefined) return undefined;
  return `${realm}?${new URLSearchParams(query).toString()}`;
}

const accept = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.oci.image.manifest.v1+json",
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

/** Sends a request to a public registry, and repeats it with an anonymous token if the registry requires one. */
export async function registryRequest(
  url: string,
  init: RequestInit,
  send: Fetch,
): Promise<Response> {
  const signal = () => AbortSignal.timeout(60_000);
  const response = await send(url, { ...init, signal: signal() });
  const place = tokenUrl(response.headers.get("www-authenticate") ?? "");
  if (response.status !== 401 || place === undefined) return response;
  const answer = await send(place, { signal: signal() });
  const { token, access_token: other } = (await answer.json()) as Record<string, string>;
  const authorization = `Bearer ${token ?? other ?? ""}`;
  return send(url, { ...init, headers: { ...init.headers, authorization }, signal: signal() });
}

/**
 * Digest that a public registry returns for a tag; for an image with several architectures, that of the index.
 *
 * @returns 64 hexadecimal digits
 * @throws Error when the registry refuses or names no digest
 * @see OCI distribution specification, "Pulling manifests"; the token exchange is Docker's
 */
export async function registryDigest(reference: string, send: Fetch = fetch): Promise<string> {
  const { host, repository, tag } = splitReference(reference);
  const url = `https://${registryAt(host)}/v2/${repository}/manifests/${tag}`;
  const response = await registryRequest(url, { method: "HEAD", headers: { accept } }, send);
  const digest = response.headers.get("docker-content-digest") ?? "";
  // Docker Hub and others answer 401 for a repository that does not exist, too.
  if ([401, 403].includes(response.status))
    throw new Error(
      `${reference} does not exist, or is private; check its name. Croft cannot log in to registries`,
    );
  if (response.status === 404)
    throw new Error(`${reference} does not exist; check its name and tag`);
  if (!response.ok || !/^sha256:[0-9a-f]{64}$/.test(digest))
    throw new Error(`resolving ${reference}: HTTP ${response.status}, digest "${digest}"`);
  return digest.slice("sha256:".length);
}
