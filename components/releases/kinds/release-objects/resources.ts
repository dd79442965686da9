import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { without } from "#components/kubernetes/live/api/fields";
import type { Released } from "../../live/manifest";

interface Discovered {
  readonly resources: readonly {
    /** "deployments"; a name with a slash, "deployments/scale", is a subresource. */
    readonly name: string;
    readonly kind: string;
    readonly namespaced: boolean;
  }[];
}

/** An object's place in the API. */
export interface Place {
  /** "/apis/apps/v1/namespaces/web/deployments/visits" */
  readonly path: string;
  /** Absent for cluster-scoped objects. */
  readonly namespace?: string;
}

/** Finds the paths of objects by API discovery; each group and version is queried once. */
export class Resources {
  private readonly asked = new Map<string, Promise<Discovered | undefined>>();

  constructor(private readonly api: KubernetesApi) {}

  /**
   * @param fallback namespace of an object that names none
   * @returns undefined if the API has no such kind: its definition is gone, and its objects with it
   */
  async placeOf(object: Released, fallback: string): Promise<Place | undefined> {
    const { apiVersion, kind, metadata } = object;
    const group = apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const found = (await this.ask(group))?.resources.find(
      (resource) => resource.kind === kind && !resource.name.includes("/"),
    );
    if (found === undefined) return undefined;
    const name = encodeURIComponent(metadata.name);
    if (!found.namespaced) return { path: `${group}/${found.name}/${name}` };
    const namespace = metadata.namespace || fallback;
    return { path: `${group}/namespaces/${namespace}/${found.name}/${name}`, namespace };
  }

  private ask(path: string): Promise<Discovered | undefined> {
    const known = this.asked.get(path) ?? discover(this.api, path);
    this.asked.set(path, known);
    return known;
  }
}

/** Discovery requests that are not answered yet, by URL. A preview surveys all releases at once. */
const pending = new Map<string, Promise<Discovered | undefined>>();

function discover(api: KubernetesApi, path: string): Promise<Discovered | undefined> {
  const url = `${api.server}${path}`;
  const request = pending.get(url) ?? api.get<Discovered>(path).finally(() => pending.delete(url));
  pending.set(url, request);
  return request;
}

/**
 * The object with a namespace if its kind has one, and without otherwise, whatever the chart says.
 */
export function within(object: Released, { namespace }: Place): Released {
  const metadata = {
    ...without(object.metadata, "namespace"),
    name: object.metadata.name,
    ...(namespace === undefined ? {} : { namespace }),
  };
  return { ...object, metadata };
}
