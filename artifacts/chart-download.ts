import { parse } from "yaml";
import type { PublishedChart } from "../inventory/published-chart";
import { chartOnMirror, sha256Of, type WantedChart } from "./charts";
import { isDockerHub, Registries } from "./registry";

/**
 * The .tgz of a published chart, from the site's mirror if it holds it, else from the chart's
 * registry or repository.
 * @throws Error if the chart is not found there, or does not match its digest
 */
export async function downloadChart(
  chart: WantedChart,
  registries = new Registries(),
): Promise<Buffer> {
  if (chart.mirror !== undefined) {
    const place = `${chart.mirror.replace(/\/+$/, "")}/${chartOnMirror(chart)}`;
    const held = await fetch(place, { signal: AbortSignal.timeout(60_000) }).catch(() => undefined);
    if (held?.ok) return Buffer.from(await held.arrayBuffer());
  }
  return chart.url.startsWith("oci:")
    ? fromRegistry(chart, registries)
    : fromRepository(chart, registries);
}

function verified(bytes: Buffer, sha256: string | undefined, url: string): Buffer {
  const actual = sha256Of(bytes);
  if (sha256 === undefined || actual === sha256) return bytes;
  throw new Error(`fetching ${url}: its SHA-256 is ${actual}, not ${sha256}`);
}

const layerType = "application/vnd.cncf.helm.chart.content.v1.tar+gzip";

interface Manifest {
  readonly layers?: readonly { readonly mediaType: string; readonly digest: string }[];
}

/**
 * @see helm.sh, "Use OCI-based registries", and HIP 6 for the types and for "+" in versions, which
 * tags cannot have
 */
async function fromRegistry(
  { url, version }: PublishedChart,
  registries: Registries,
): Promise<Buffer> {
  const repository = url.slice("oci://".length);
  const tag = version.replaceAll("+", "_");
  const { bytes } = await registries.content(repository, "manifests", tag);
  const { layers } = JSON.parse(bytes.toString()) as Manifest;
  const layer = layers?.find(({ mediaType }) => mediaType === layerType);
  if (layer === undefined) throw new Error(`${url}:${tag} is not a Helm chart`);
  return (await registries.content(repository, "blobs", layer.digest)).bytes;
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
async function listingOf(url: string, registries: Registries) {
  const split = url.lastIndexOf("/") + 1;
  const [repository, name] = [url.slice(0, split), url.slice(split)];
  const text = (await registries.file(`${repository}index.yaml`)).toString();
  try {
    const index = parse(text) as Index | null;
    return { repository, name, published: index?.entries?.[name] ?? [] };
  } catch {
    throw new Error(`${repository}index.yaml is not YAML; check the chart's URL`);
  }
}

/** All versions in which a chart is published. @throws Error if there is no such chart */
export async function chartVersions(url: string, registries: Registries): Promise<string[]> {
  if (url.startsWith("oci:"))
    return (await registries.tags(url.slice("oci://".length))).map((tag) =>
      tag.replaceAll("_", "+"),
    );
  const { repository, name, published } = await listingOf(url, registries);
  if (published.length === 0)
    throw new Error(`${repository}index.yaml lists no ${name}; check the chart's URL`);
  return published.map(({ version }) => String(version));
}

async function fromRepository(
  { url, version }: PublishedChart,
  registries: Registries,
): Promise<Buffer> {
  const { repository, name, published } = await listingOf(url, registries);
  const entry = published.find((entry) => entry.version === version);
  if (entry?.urls[0] === undefined) {
    const newest = published[0] ? `; the first that it lists is ${published[0].version}` : "";
    throw new Error(`${repository}index.yaml lists no ${name} ${version}${newest}`);
  }
  // They may be relative to the repository.
  const place = new URL(entry.urls[0], repository).href;
  if (place.startsWith("oci:")) return fromRegistry(chartAt(place, version), registries);
  return verified(await registries.file(place), entry.digest, place);
}

/**
 * An index may refer to a registry, as Bitnami's does:
 * "oci://registry-1.docker.io/bitnamicharts/nginx:18.2.5"
 */
function chartAt(place: string, listedVersion: string): PublishedChart {
  const { host, pathname } = new URL(place);
  const [tagged = "", digest] = pathname.split("@");
  const [path, tag] = tagged.split(":");
  // The inventory has Docker Hub's login under the name that its images have.
  const url = `oci://${isDockerHub(host) ? "docker.io" : host}${path}`;
  return { url, version: digest ?? tag ?? listedVersion };
}
