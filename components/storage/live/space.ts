import type { Session } from "#provider/kind";
import { size } from "../../common/units";
import { until } from "./commands";
import type { ClusterFacts } from "./facts";
import type { ClusterView, Members } from "./read-cluster";

/** Ceph's own defaults. It requires them to stay in this order, so they are restored together. */
const defaultPercent = { full: 95, backfillfull: 90, nearfull: 85 };

/** Before Ceph's own warning: a disk has to be bought, and moving data there needs room too. */
const warningPercent = 75;

export const isFull = ({ health }: ClusterFacts) =>
  health.status === "HEALTH_ERR" && "OSD_FULL" in health.checks;

/** The fullest first. One disk is enough to stop all writes, however empty the others are. */
function crowdedDisks({ osds, usage }: ClusterFacts): string[] {
  return osds
    .map(({ id, machine }) => ({ id, machine, percent: usage.percentByOsd[id] ?? 0 }))
    .filter(({ percent }) => percent >= warningPercent)
    .sort((a, b) => b.percent - a.percent)
    .map(({ id, machine, percent }) => `osd.${id} of ${machine} is ${Math.floor(percent)} % full`);
}

/**
 * What the pools hold, by the names that their owner knows, the largest first; nothing below 1 % of
 * the total.
 */
function contents({ pools, usage }: ClusterFacts): string[] {
  const sums = new Map<string, number>();
  for (const { name, uses } of pools) {
    const [filesystem] = Object.values(uses["cephfs"] ?? {});
    const other = "rgw" in uses ? "the object storage" : `the pool ${name}`;
    const what = filesystem === undefined ? other : `CephFS ${filesystem}`;
    sums.set(what, (sums.get(what) ?? 0) + (usage.bytesByPool[name] ?? 0));
  }
  const total = [...sums.values()].reduce((sum, bytes) => sum + bytes, 0);
  return [...sums]
    .filter(([, bytes]) => bytes > total / 100)
    .sort(([, a], [, b]) => b - a)
    .map(([what, bytes]) => `${what} holds ${size(bytes)}`);
}

/** Which disks are short of space, what uses it, and what can be done. */
function explained(facts: ClusterFacts): string {
  const copies = Math.max(0, ...facts.pools.map(({ size }) => size));
  const hosts = new Set(facts.osds.filter((osd) => osd.in).map(({ host }) => host)).size;
  const where = copies > 1 && hosts <= copies ? " (each host needs room for a whole copy)" : "";
  return [
    crowdedDisks(facts).join(", "),
    contents(facts).join(", "),
    `delete data, or add disks to the inventory${where} and let Ceph move data there`,
  ]
    .filter((part) => part !== "")
    .join("; ");
}

/**
 * What its owner can do about a full cluster. Croft does not manage the full ratios, because
 * raising them is how one recovers.
 */
export function fullAdvice({ facts, via }: ClusterView): string {
  const { fullPercent } = facts;
  if (fullPercent >= defaultPercent.full)
    return `Ceph accepts no more writes, since a disk has reached ${fullPercent} %: ${explained(facts)}`;
  const restore = Object.entries(defaultPercent)
    .map(([limit, percent]) => `ceph osd set-${limit}-ratio ${percent / 100}`)
    .join("; ");
  return (
    `Ceph accepts no more writes, since its disks count as full at ${fullPercent} % instead of ${defaultPercent.full} %; ` +
    `to restore the limits, run on ${via.host}: cephadm shell -- sh -c '${restore}'`
  );
}

/** None while all disks have room. */
export function spaceWarnings(seen: ClusterView): string[] {
  const { facts } = seen;
  if (isFull(facts)) return [fullAdvice(seen)];
  if (crowdedDisks(facts).length === 0) return [];
  return [`Ceph stops all writes when a disk reaches ${facts.fullPercent} %: ${explained(facts)}`];
}

/**
 * Whether data cannot be moved for lack of room. While no disk is nearly full, such a report may
 * clear by itself.
 * @see docs.ceph.com, "Health checks", PG_BACKFILL_FULL
 */
function isStuck({ health }: ClusterFacts): boolean {
  const any = (...codes: string[]) => codes.some((code) => code in health.checks);
  return (
    any("PG_BACKFILL_FULL", "PG_RECOVERY_FULL") &&
    any("OSD_NEARFULL", "OSD_BACKFILLFULL", "OSD_FULL")
  );
}

/**
 * Like `until`, for data that Ceph has to copy.
 * @throws Error at once if there is no room for it, since waiting would not help
 */
export async function untilCopied(
  session: Session,
  members: Members,
  seconds: number,
  pending: (facts: ClusterFacts) => string | undefined,
): Promise<void> {
  const awaited = (now: ClusterFacts) => (isStuck(now) ? undefined : pending(now));
  const { facts } = await until(session, members, seconds, awaited);
  if (pending(facts) !== undefined)
    throw new Error(`Ceph has no room for the data that it has to move: ${explained(facts)}`);
}
