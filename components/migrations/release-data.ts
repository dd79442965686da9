import { claimMounts, type DataVolumes, type Source, storedMounts } from "../releases/data/mounts";

/**
 * The `mounts` of a ReleaseData that was stored without them. It has no host of a `path`, and of a
 * chart only the names of its claims.
 */
export function formerMounts(
  volumes: DataVolumes,
  declared: { readonly volumes: DataVolumes; readonly mounts: DataVolumes },
): DataVolumes {
  const known = claimMounts(declared.volumes).map(({ claim }) => claim);
  const result: Record<string, Record<string, Source>> = {};
  for (const key of Object.keys(volumes)) result[key] = {};
  for (const { key, container, mountPath, source } of storedMounts(volumes)) {
    const successor = declared.mounts[key]?.[mountPath];
    if ("path" in source) {
      if (successor?.host) result[key]![mountPath] = { ...source, host: successor.host };
    } else if (container !== undefined || (mountPath !== "*" && !known.includes(source.claim)))
      result[key]![mountPath] = source;
  }
  return result;
}
