/**
 * The inventory declares the containers of a release from images completely, so a field that was
 * added to one is drift. Neither an apply nor Helm's patch would remove it. The API fills in the
 * defaults of a replaced container, so those are no difference.
 */
import { isMapping } from "#inventory/is-mapping";
import { differingFields } from "#components/kubernetes/live/api/differences";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { type Fields, fieldsOf } from "#components/kubernetes/live/api/fields";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import { ownChartName } from "../../upgrade/versions";
import { type Applied, applyReleased, replaceObject, type WriteMode } from "./applying";
import { type Released, releasedObjects } from "../../live/manifest";
import { Resources } from "./resources";

/** Whether an object is a workload of a release from images. */
export const ownsContainers = ({ chart }: StoredRelease, { kind }: Released): boolean =>
  chart.metadata.name === ownChartName && ["Deployment", "CronJob"].includes(kind);

/**
 * Like `applyReleased`, and also removes what was added to the released containers. It writes once,
 * so the pods restart once.
 * @throws SilentApiError
 */
export async function applyWithContainers(
  api: KubernetesApi,
  path: string,
  object: Released,
  mode: WriteMode = { dryRun: false },
): Promise<Applied> {
  const applied = await applyReleased(api, path, object, { dryRun: true });
  if ("refusal" in applied) return applied;
  return replaceObject(
    api,
    path,
    mapContainers(applied.object, object, (_, released) => released),
    mode,
  );
}

/**
 * Resets the containers of a revision that Helm is about to replace. Images and replicas stay as
 * they are, so that no other version starts on the data. A workload that is missing, or invalid
 * without its other fields, is left to Helm.
 * @returns the differences, by "Kind namespace/name path"
 * @throws SilentApiError, RefusedError, ManifestError
 */
export async function resetContainers(
  api: KubernetesApi,
  stored: StoredRelease,
  mode: WriteMode,
): Promise<Record<string, string>> {
  const { manifest, name, namespace } = stored;
  const resources = new Resources(api);
  const differences: Record<string, string> = {};
  for (const object of releasedObjects(manifest, name, namespace)) {
    if (!ownsContainers(stored, object)) continue;
    const { path } = (await resources.placeOf(object, namespace))!;
    const live = await api.get<Fields>(path);
    if (live === undefined) continue;
    const wanted = mapContainers(live, object, ({ image }, released) => ({ ...released, image }));
    const result = await replaceObject(api, path, wanted, mode);
    if ("refusal" in result) {
      if (result.refusal.reason === "Invalid") continue;
      throw result.refusal;
    }
    const fields = differingFields(withoutAddedValues(live, object), result.object, "released");
    for (const [field, text] of Object.entries(fields))
      differences[`${object.kind} ${namespace}/${object.metadata.name} ${field}`] = text;
  }
  return differences;
}

/**
 * A live workload with only the names of added environment variables, since their values may be
 * secrets.
 */
export function withoutAddedValues(live: Fields, object: Released): Fields {
  return mapContainers(live, object, (container, released) => {
    const env = (container["env"] as Fields[] | undefined)?.map((variable) =>
      namesake(variable, released["env"]) ? variable : { name: variable["name"] },
    );
    return { ...container, ...(env && { env }) };
  });
}

const namesake = ({ name }: Fields, list: unknown = []) =>
  (list as Fields[]).find((entry) => entry["name"] === name);

/** Changes each container of a workload that the released one has too. */
function mapContainers(
  live: Fields,
  released: Fields,
  change: (live: Fields, released: Fields) => Fields,
): Fields {
  const mapped = (key: string, value: unknown): unknown => {
    if (["spec", "jobTemplate", "template"].includes(key) && isMapping(value))
      return mapContainers(value, fieldsOf(released[key]), change);
    if (!["containers", "initContainers"].includes(key)) return value;
    return (value as Fields[]).map((entry) => {
      const its = namesake(entry, released[key]);
      return its ? change(entry, its) : entry;
    });
  };
  return Object.fromEntries(Object.entries(live).map(([key, value]) => [key, mapped(key, value)]));
}
