import { parse } from "yaml";
import type { PublishedChart } from "../inventory/published-chart";
import { chartOnMirror, sha256Of, type WantedChart } from "./charts";
import { registryRequest, registryAt } from "./registry-digest";

/**
 * The .tgz of a published chart, from the site's mirror if it holds it, else from the chart's registry or repository.
 * @throws Error if the chart is not found there, or does not match its digest
 */
export async function downloadChart(chart: WantedChart): Promise<Buffer> {
  if (chart.mirror !== undefined) {
    const place = `${chart.mirror.replace(/\/+$/, "")}/${chartOnMirror(chart)}`;
    const held = await fetch(place, { signal: AbortSignal.timeout(60_000) }).catch(() => undefined);
    if (held?.ok) return Buffer.from(await held.arrayBuffer());
  }
  return chart.url.startsWith("oci:") ? fromRegistry(chart) : fromRepository(chart);
}

async function successful(response: Response, url: string): Promise<Response> {
  if (!response.ok) throw new Error(`fetching ${url}: HTTP ${response.status}`);
  return response;
}

function verified(bytes: Buffer, sha256: string | undefined, url: string): Buffer {
  const actual = sha256Of(bytes);
  if (sha256 === undefined || actual === sha256) return bytes;
  throw new Error(`fetching ${url}: its SHA-256 is ${actual}, not ${sha256}`);
}

const manifestType = "application/vnd.oci.image.manifest.v1+json";
const layerType = "application/vnd.cncf.helm.chart.content.v1.tar+gzip";

interface Manifest {
  readonly layers?: readonly { readonly mediaType: string; readonly digest: string }[];
}

/** @see helm.sh, "Use OCI-based registries", and HIP 6 for the types and for "+" in versions, which tags cannot have */
async function fromRegistry({ url, version }: PublishedChart): Promise<Buffer> {
  const { host, hostname, pathname } = new URL(url.replace(/^oci:/, "http:"));
  // As other clients do: a registry on the workstation itself needs no TLS.
  const scheme = /^(localhost|127\..*|\[::1\])$/.test(hostname) ? "http" : "https";
  const base = `${scheme}://${registryAt(host)}/v2${pathname}`;
  const get = async (path: string, accept: string) => {
    const response = await registryRequest(`${base}/${path}`, { headers: { accept } }, fetch);
    return successful(response, `${base}/${path}`);
  };
  const tag = version.replaceAll("+", "_");
  const manifest = (await (await get(`manifests/${tag}`, manifestType)).json()) as Manifest;
  const layer = manifest.layers?.find(({ mediaType }) => mediaType === layerType);
  if (layer === undefined) throw new Error(`${url}:${tag} is not a Helm chart`);
  const blob = await get(`blobs/${layer.digest}`, "*/*");
  const bytes = Buffer.from(await blob.arrayBuffer());
  return verified(bytes, layer.digest.replace("sha256:", ""), blob.url);
}

interface Index {
  readonly entries?: Readonly<Record<string, readonly IndexEntry[]>>;
}
interface IndexEntry {
  readonly version: string;
  readonly urls: readonly string[];
  readonly digest?: string;
}

/** @see helm.sh, "The Chart Repository Guide", section "The index file" */
async function fromRepository({ url, version }: PublishedChart): Promise<Buffer> {
  const split = url.lastIndexOf("/") + 1;
  const [repository, name] = [url.slice(0, split), url.slice(split)];
  const get = async (place: string) =>
    successful(await fetch(place, { signal: AbortSignal.timeout(60_000) }), place);
  const index = parse(await (await get(`${repository}index.yaml`)).text()) as Index | null;
  const published = index?.entries?.[name] ?? [];
  const entry = published.find((one) => one.version === version);
  if (entry?.urls[0] === undefined) {
    const newest = published[0] ? `; the first that it lists is ${published[0].version}` : "";
    throw new Error(`${repository}index.yaml lists no ${name} ${version}${newest}`);
  }
  // They may be relative to the repository.
  const place = new URL(entry.urls[0], repository).href;
  return verified(Buffer.from(await (await get(place)).arrayBuffer()), entry.digest, place);
}
