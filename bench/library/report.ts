import { column, type Figure, median } from "../figures";
import { fileBytes } from "./plan";

/** What one operation has cost. */
export interface Observed {
  readonly seconds: number;
  /** The most seconds between two answers of the web app. */
  readonly downtime: number;
  /** Peak bytes on the node. */
  readonly memory: number;
  /** For each observed volume, the peak bytes beside its data. */
  readonly space: readonly number[];
}

/** Two backups of the same files. */
export interface Night {
  readonly croft: Observed;
  readonly hand: Observed;
}

/** The figures for one size of the library. */
export interface Size {
  readonly files: number;
  /** The backups after it has grown to this size. */
  readonly first: Night;
  readonly nights: readonly Night[];
  readonly walk: Observed;
  readonly status: Observed;
  readonly upgrade: Observed;
  /** Its volumes are the library and the database. */
  readonly rollback: Observed;
  /** The bytes that the rollback has written to each. */
  readonly written: readonly number[];
}

/** @param upgrades without a backup */
export function figuresOf(
  size: Size,
  restarts: readonly Observed[],
  upgrades: readonly Observed[],
): Figure[] {
  const { first, nights, walk, upgrade, rollback } = size;
  const [croft, hand] = [nights.map((night) => night.croft), nights.map((night) => night.hand)];
  const plain = column(upgrades, "downtime");
  const bytes = size.files * fileBytes;
  const peak = (...all: readonly Observed[]) => Math.max(...column(all, "memory")) / 2 ** 20;
  return [
    [
      "downtime of a night, against a restart",
      column(croft, "downtime"),
      column(restarts, "downtime"),
    ],
    ["downtime of an upgrade, against one without a backup", upgrade.downtime, plain],
    ["their difference, against Borg's scan", upgrade.downtime - median(plain), walk.seconds],
    ["a night, against borg create", column(croft, "seconds"), column(hand, "seconds")],
    ["its peak MiB", peak(...croft), peak(...hand)],
    ["the first backup, against borg create", first.croft.seconds, first.hand.seconds],
    ["its peak MiB", peak(first.croft), peak(first.hand)],
    ["a rollback", rollback.seconds],
    ["its downtime", rollback.downtime],
    ["its peak MiB", peak(rollback)],
    ["bytes that it writes, against the library's", size.written[0]!, bytes],
    ["bytes that it needs free, against the library's", rollback.space[0]!, bytes],
    ["croft status", size.status.seconds],
  ];
}
