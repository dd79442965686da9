import { ApiError, type ClusterApi, type Verb } from "../cluster-api";
import type { Manifest } from "./manifest";

export interface ObjectRequest {
  /** Query parameters. */
  readonly query?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly contentType?: string;
}

export const SERVER_SIDE_APPLY = "application/apply-patch+yaml";
export const JSON_PATCH = "application/json-patch+json";

/** A kind as the API lists it. A name with a slash is a subresource. */
interface Discovered {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/**
 * Accesses objects by their manifests. Loading the official client would take longer than a
 * preview's requests.
 */
export class ObjectClient {
  /**
   * Discovery results by API path. Fetched again for a missing kind: its CRD may have been created
   * since.
   */
  private readonly known = new Map<string, readonly Discovered[]>();
  /** Discovery requests that are not answered yet. A refresh reads all objects at once. */
  private readonly pending = new Map<string, Promise<unknown>>();

  /** @param namespace of objects that name none */
  constructor(
    private readonly api: ClusterApi,
    private readonly namespace: string,
  ) {}

  /**
   * @returns undefined if the object does not exist
   * @throws ApiError (404 for a kind that the cluster does not have), or Error if there is no
   * answer
   */
  async request(
    verb: Verb,
    { apiVersion, kind, metadata }: Manifest,
    { query = {}, body, contentType = "application/json" }: ObjectRequest = {},
  ): Promise<Manifest | undefined> {
    const group = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const found = await this.discover(group, kind);
    if (found === undefined)
      throw new ApiError(404, `the cluster has no kind ${apiVersion} ${kind}`);
    const path = [
      group,
      ...(found.namespaced ? ["namespaces", metadata.namespace || this.namespace] : []),
      found.name,
      ...(verb === "POST" ? [] : [encodeURIComponent(metadata.name!)]),
    ].join("/");
    const sent = body === undefined ? undefined : { text: JSON.stringify(body), contentType };
    const answer = await this.api.request(
      verb,
      `${path}?${new URLSearchParams(query)}`,
      undefined,
      sent,
    );
    return answer as Manifest | undefined;
  }

  private async discover(group: string, kind: string): Promise<Discovered | undefined> {
    const find = () =>
      this.known
        .get(group)
        ?.find((resource) => resource.kind === kind && !resource.name.includes("/"));
    if (find() === undefined) {
      const request =
        this.pending.get(group) ??
        this.api.request("GET", group).finally(() => this.pending.delete(group));
      this.pending.set(group, request);
      const listed = (await request) as { resources: Discovered[] } | undefined;
      this.known.set(group, listed?.resources ?? []);
    }
    return find();
  }
}
