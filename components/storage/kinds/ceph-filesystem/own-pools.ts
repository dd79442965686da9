import type { CephCommand } from "../../live/commands";
import type { ClusterFacts, FilesystemFacts, PoolFacts } from "../../live/facts";
import { type ChangedSetting, maintenanceBlockers } from "../../live/pools";

export const metadata = (filesystem: string) => `cephfs.${filesystem}.meta`;
export const data = (filesystem: string) => `cephfs.${filesystem}.data`;

/**
 * The two pools that a filesystem was created from, whatever their names; not those that somebody
 * has added to it.
 */
export function ownPools(
  { metadataPool, dataPools }: FilesystemFacts,
  { pools }: Pick<ClusterFacts, "pools">,
): PoolFacts[] {
  return pools.filter(({ name }) => name === metadataPool || name === dataPools[0]);
}

/**
 * Renames a filesystem's pools.
 * @returns the commands, and the pools under the names that they then have
 */
export function renamed(
  filesystem: string,
  { metadataPool, dataPools }: FilesystemFacts,
  pools: readonly PoolFacts[],
): { readonly rename: CephCommand[]; readonly pools: readonly PoolFacts[] } {
  const names = new Map([
    [metadataPool, metadata(filesystem)],
    [dataPools[0], data(filesystem)],
  ]);
  const nameOf = (name: string) => names.get(name) ?? name;
  const rename = pools.flatMap(({ name }): CephCommand[] => {
    const command = { prefix: "osd pool rename", srcpool: name, destpool: nameOf(name) };
    return nameOf(name) === name ? [] : [{ to: "mon", command }];
  });
  return { rename, pools: pools.map((pool) => ({ ...pool, name: nameOf(pool.name) })) };
}

/** @param part which part of the filesystem the pool holds */
export function changedSettings(
  filesystem: string,
  part: "metadata" | "data",
  pool: PoolFacts,
): ChangedSetting[] {
  const { name, uses } = pool;
  const mark = { pool: name, app: "cephfs" };
  const marking: CephCommand[] = [
    {
      to: "mon",
      command: { prefix: "osd pool application enable", ...mark, yes_i_really_mean_it: true },
    },
    {
      to: "mon",
      command: { prefix: "osd pool application set", ...mark, key: part, value: filesystem },
    },
  ];
  return [
    ...maintenanceBlockers(pool),
    ...(uses["cephfs"]?.[part] === filesystem
      ? []
      : [{ description: `not marked as ${part} of ${filesystem}`, revert: marking }]),
  ];
}
