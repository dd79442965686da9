import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import type { KubernetesApi } from "./api";
import type { Metadata } from "./types";

/** One revision of a release as Helm stores it, in a Secret of the release's namespace. */
export interface StoredRelease {
  readonly name: string;
  readonly namespace: string;
  /** Revision, from 1. */
  readonly version: number;
  readonly info: { readonly status: string; readonly description?: string };
  readonly chart: {
    readonly metadata: {
      readonly name: string;
      readonly version: string;
      readonly appVersion?: string;
    };
  };
  /** The values that were given, without the chart's defaults. @default absent: none */
  readonly config?: Readonly<Record<string, unknown>>;
  readonly manifest: string;
  /** @default absent: the chart has none */
  readonly hooks?: readonly StoredHook[];
}

export interface StoredHook {
  readonly name?: string;
  readonly events?: readonly string[];
  readonly manifest?: string;
  /** Its phase is "Running", "Succeeded" or "Failed", and empty if this revision has not run it. */
  readonly last_run?: { readonly phase?: string };
}

/** What the metadata of a revision contain. */
export interface Revision {
  /** Its Secret in the API: "/api/v1/namespaces/web/secrets/sh.helm.release.v1.visits.v1" */
  readonly path: string;
  readonly revision: number;
  /** "deployed", "pending-upgrade"; empty if it has none. */
  readonly status: string;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Whether Helm is working on a revision of that status, or was killed before it finished. */
export const isUnfinished = (status: string) => status.startsWith("pending-");

/**
 * Whether its objects are gone or going, and only the record is left: "uninstalling",
 * "uninstalled".
 */
export const isUninstalled = (status: string) => status.startsWith("uninstall");

/** Labels without the content: a release has up to ten records, of up to a megabyte each. */
const labelsOnly = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

interface Listed {
  readonly items?: readonly {
    readonly metadata: Metadata<"name" | "labels">;
  }[];
}

/** All revisions of a release, the newest first. */
export async function listRevisions(
  api: Pick<KubernetesApi, "get">,
  namespace: string,
  release: string,
): Promise<Revision[]> {
  const secrets = `/api/v1/namespaces/${encodeURIComponent(namespace)}/secrets`;
  const selector = encodeURIComponent(`owner=helm,name=${release}`);
  const list = await api.get<Listed>(`${secrets}?labelSelector=${selector}`, labelsOnly);
  return (list?.items ?? [])
    .map(({ metadata: { name, labels, annotations = {} } }) => ({
      path: `${secrets}/${name}`,
      revision: Number(labels["version"]),
      status: labels["status"] ?? "",
      annotations,
    }))
    .sort((a, b) => b.revision - a.revision);
}

/** Whether any release of the cluster has an unfinished revision. */
export async function isHelmRunning(api: KubernetesApi): Promise<boolean> {
  const selector = encodeURIComponent("owner=helm,status in (pending-install,pending-upgrade)");
  const list = await api.get<Listed>(`/api/v1/secrets?labelSelector=${selector}`, labelsOnly);
  return Boolean(list?.items?.length);
}

/** The content of a revision; undefined if it has none, or has been deleted meanwhile. */
export async function storedRelease(
  api: Pick<KubernetesApi, "get">,
  { path }: Pick<Revision, "path">,
): Promise<StoredRelease | undefined> {
  const secret = await api.get<{ readonly data?: { readonly release: string } }>(path);
  return secret?.data && decoded(secret.data.release);
}

/**
 * @param data the API's base64 of Helm's base64 of gzipped JSON.
 * @see helm pkg/storage/driver/util.go
 */
async function decoded(data: string): Promise<StoredRelease> {
  const packed = Buffer.from(Buffer.from(data, "base64").toString("latin1"), "base64");
  // Helm also reads uncompressed releases, which its early versions stored.
  const zipped = packed[0] === 0x1f && packed[1] === 0x8b;
  const json = zipped ? await promisify(gunzip)(packed) : packed;
  return JSON.parse(json.toString("utf8")) as StoredRelease;
}
