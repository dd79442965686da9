import { isMapping } from "#inventory/is-mapping";
import { valueAt } from "#inventory/source";
import { podOf } from "../containers/containers";
import { type ContainerConfig, containerFields } from "./container";

/**
 * An inventory with `volumes.defaultHost` written out as `local` and `host`, so that validation and
 * plans know only those.
 * @param inventory plain data, which may have faults
 */
export function withDefaultHost(inventory: unknown): unknown {
  const { data: host } = containerFields.host.safeParse(
    valueAt(inventory, ["volumes", "defaultHost"]),
  );
  if (host === undefined) return inventory;
  const copy = structuredClone(inventory);
  for (const [name, release] of mappingsIn(valueAt(copy, ["releases"]))) {
    if ("chart" in release) continue;
    const containers = Object.fromEntries(
      mappingsIn(release["programs"] ?? { [name]: release }),
    ) as Record<string, ContainerConfig>;
    const [first] = placeLocally(containers, host);
    if (first) colocate(containers, first);
  }
  return copy;
}

const mappingsIn = (value: unknown) =>
  Object.entries(isMapping(value) ? value : {}).filter(
    (entry): entry is [string, Record<string, unknown>] => isMapping(entry[1]),
  );

/** @returns the host of each local volume */
function placeLocally(containers: Record<string, ContainerConfig>, defaultHost: string): string[] {
  const mounts = Object.entries(containers).flatMap(([container, config]) => {
    const leader = containers[podOf(container, containers)] ?? config;
    return Object.entries(isMapping(config.volumes) ? config.volumes : {}).flatMap(
      ([path, written]) => {
        if (!containerFields.volumes.safeParse({ [path]: written }).success) return [];
        const volume = typeof written === "string" ? { size: written } : written;
        if (volume.path !== undefined || volume.local === false) return [];
        config.volumes![path] = { ...volume, local: true };
        return { leader, name: volume.name, declared: leader.host };
      },
    );
  });
  // A pod follows the one whose volume it shares.
  for (const { leader, name } of mounts) {
    const owner = name && mounts.find((other) => other.name === name && other.declared);
    if (owner) leader.host ??= owner.declared;
  }
  return mounts.map(({ leader }) => (leader.host ??= defaultHost));
}

/** A pod with a `path` or a device is left out, since those do not follow when the volumes move. */
function colocate(containers: Record<string, ContainerConfig>, host: string): void {
  const names = Object.keys(containers);
  const isBound = ({ devices, volumes }: ContainerConfig) =>
    devices !== undefined || mappingsIn(volumes).some(([, volume]) => "path" in volume);
  for (const pod of names) {
    const members = names.filter((name) => podOf(name, containers) === pod);
    if (members.includes(pod) && !members.some((name) => isBound(containers[name]!)))
      containers[pod]!.host ??= host;
  }
}
