import type { CephCommand } from "./commands";
import type { ClusterFacts, PoolFacts } from "./facts";
import { copiesCommands, type KeptPools } from "./kept-pools";
import { type ChangedSetting, spreadOverHosts, maintenanceBlockers } from "./pools";

/** Who uses pools that are marked for each of Ceph's applications. */
const users = { rgw: "gateways", rbd: "virtual disks" } as const;
type Application = keyof typeof users;

function marking(app: Application, pool: string): CephCommand {
  const command = { prefix: "osd pool application enable", pool, app };
  return { to: "mon", command: { ...command, yes_i_really_mean_it: true } };
}

/** What somebody has changed about a pool of this application. */
export function changedSettings(app: Application, pool: PoolFacts): ChangedSetting[] {
  const unmarked = {
    description: `not marked for ${users[app]}`,
    revert: [marking(app, pool.name)],
  };
  return [...maintenanceBlockers(pool), ...(app in pool.uses ? [] : [unmarked])];
}

/** Commands for what is missing or differs. */
export function poolCommands(
  app: Application,
  { pools, failureDomains }: Pick<KeptPools, "pools" | "failureDomains">,
  facts: Pick<ClusterFacts, "pools" | "rules">,
): CephCommand[] {
  const poolOf = (name: string) => facts.pools.find((pool) => pool.name === name);
  const perPool = Object.entries(pools).flatMap(([pool, wanted]) => {
    const found = poolOf(pool);
    // Most of them stay almost empty. Ceph would create each with 32 placement groups, and three
    // disks have room for few pools of that kind; Ceph's own autoscaler adds more as data arrives.
    const create = {
      prefix: "osd pool create",
      pool,
      pg_num: 8,
      pg_num_min: 8,
      size: wanted.copies,
    };
    // One pool's name begins with a dot, which Ceph otherwise refuses while reporting success.
    const sure = { yes_i_really_mean_it: true };
    return [
      ...(found === undefined
        ? [{ to: "mon", command: { ...create, ...sure } } as const, marking(app, pool)]
        : changedSettings(app, found).flatMap(({ revert }) => revert)),
      ...copiesCommands(pool, wanted, found),
    ];
  });
  const misplaced = Object.keys(failureDomains).filter(
    (pool) => poolOf(pool)?.failureDomain !== failureDomains[pool],
  );
  return [...perPool, ...spreadOverHosts(misplaced, facts.rules)];
}
