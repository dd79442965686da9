import type { CephCommand } from "./commands";
import { hostRule, type RuleFacts } from "./crush";
import type { PoolFacts } from "./facts";

/**
 * Sets a pool's option. Ceph requires a confirmation for a single copy, which is given here because
 * the site declares it.
 */
export function setPool(pool: string, option: string, value: string | number): CephCommand {
  const sure = option === "size" && value === 1 ? { yes_i_really_mean_it: true } : {};
  const command = { prefix: "osd pool set", pool, var: option, val: String(value), ...sure };
  return { to: "mon", command };
}

/** Removes a pool's quotas. */
export function unlimited(pool: string): CephCommand[] {
  return ["max_bytes", "max_objects"].map((field) => {
    return { to: "mon", command: { prefix: "osd pool set-quota", pool, field, val: "0" } };
  });
}

/** Makes pools keep their copies on different hosts, by a rule that is created if there is none. */
export function spreadOverHosts(
  pools: readonly string[],
  rules: readonly RuleFacts[],
): CephCommand[] {
  if (pools.length === 0) return [];
  const { name, make } = hostRule(rules);
  return [...make, ...pools.map((pool) => setPool(pool, "crush_rule", name))];
}

/**
 * Flags that keep Ceph from maintaining a pool, or Croft from changing it. `nodelete` protects it,
 * and stays.
 */
const blockingFlags = ["noscrub", "nodeep-scrub", "nopgchange", "nosizechange"];

/**
 * A setting that somebody has changed: "noscrub" or "not marked as data of home", and the commands
 * that revert it.
 */
export interface ChangedSetting {
  readonly description: string;
  readonly revert: readonly CephCommand[];
}

/** Settings that keep Ceph from maintaining a pool, or Croft from changing it. */
export function maintenanceBlockers({ name, flags, autoscaling }: PoolFacts): ChangedSetting[] {
  return [
    ...blockingFlags
      .filter((flag) => flags.includes(flag))
      .map((flag) => ({ description: flag, revert: [setPool(name, flag, "false")] })),
    ...(autoscaling === "on"
      ? []
      : [
          {
            description: `autoscaling ${autoscaling}`,
            revert: [setPool(name, "pg_autoscale_mode", "on")],
          },
        ]),
  ];
}
