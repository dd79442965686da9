import type { CephCommand } from "./commands";
import type { PoolFacts } from "./facts";
import { type ChangedSetting, setPool, unlimited } from "./pools";

/** What a resource declares about its pools, each by the pool's name. */
export interface KeptPools {
  /** Number of copies, and the minimum with which a pool still accepts writes. */
  readonly pools: Readonly<Record<string, { readonly copies: number; readonly minimum: number }>>;
  /** Failure domain, of which no two copies share one. Declared "host" for each. */
  readonly failureDomains: Readonly<Record<string, string>>;
  /** Quota: "1024 bytes, 10 objects". Declared empty. */
  readonly quotas: Readonly<Record<string, string>>;
  /** Other settings that somebody has changed: "autoscaling off, noscrub". Declared empty. */
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * The same properties of the live pools.
 * @param changedSettings returns the settings of one pool that have drifted
 */
export function keptPools(
  pools: readonly PoolFacts[],
  changedSettings: (pool: PoolFacts) => readonly ChangedSetting[],
): KeptPools {
  const settings = pools.map((pool) => [
    pool.name,
    changedSettings(pool)
      .map(({ description }) => description)
      .join(", "),
  ]);
  return {
    pools: Object.fromEntries(
      pools.map(({ name, size, minSize }) => [name, { copies: size, minimum: minSize }]),
    ),
    failureDomains: Object.fromEntries(
      pools.map(({ name, failureDomain }) => [name, failureDomain]),
    ),
    quotas: Object.fromEntries(
      pools.filter(({ quota }) => quota !== "").map(({ name, quota }) => [name, quota]),
    ),
    settings: Object.fromEntries(settings.filter(([, description]) => description !== "")),
  };
}

/** The declared properties of pools that are the same on every site. */
export function declaredPoolDefaults(pools: KeptPools["pools"]): Omit<KeptPools, "pools"> {
  const apart = Object.keys(pools).map((pool) => [pool, "host"]);
  return { failureDomains: Object.fromEntries(apart), quotas: {}, settings: {} };
}

/**
 * Sets a pool's number of copies, and removes its quota.
 * @param found absent for one that is about to be created
 */
export function copiesCommands(
  pool: string,
  { copies, minimum }: KeptPools["pools"][string],
  found?: PoolFacts,
): CephCommand[] {
  return [
    ...(found?.size === copies ? [] : [setPool(pool, "size", copies)]),
    ...(found?.minSize === minimum ? [] : [setPool(pool, "min_size", minimum)]),
    ...(found?.quota ? unlimited(pool) : []),
  ];
}

/** Removes pools with all that is in them. */
export function dropPools(pools: readonly string[]): CephCommand[] {
  const allow = (value: string): CephCommand => {
    const command = { prefix: "config set", who: "global", name: "mon_allow_pool_delete", value };
    return { to: "mon", command };
  };
  const drop = pools.map((pool): CephCommand => {
    const command = { prefix: "osd pool rm", pool, pool2: pool, yes_i_really_really_mean_it: true };
    return { to: "mon", command, accept: [2] };
  });
  return [allow("true"), ...drop, allow("false")];
}
