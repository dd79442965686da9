import { percent, size } from "./units";

/** A mounted filesystem. */
export interface Disk {
  readonly mountPoint: string;
  readonly usedPercent: number;
  readonly freeBytes: number;
  /** 0 if their number has no limit. */
  readonly inodesPercent: number;
}

/**
 * The kubelet evicts pods when 15 % of its images' disk are left.
 * @see kubernetes.io, "Node-pressure Eviction"
 */
const FULL_PERCENT = 85;

/** Each once. @param text of `df -B1 --output=used,avail,ipcent,target` */
export function parseDisks(text = ""): Disk[] {
  const disks = [...text.matchAll(/^ *(\d+) +(\d+) +(?:(\d+)%|-) +(\/.*)$/gm)].map(
    ([, used, free, inodes = 0, mountPoint = ""]) => ({
      mountPoint,
      usedPercent: percent(Number(used), Number(used) + Number(free)),
      freeBytes: Number(free),
      inodesPercent: Number(inodes),
    }),
  );
  return [...new Map(disks.map((disk) => [disk.mountPoint, disk])).values()];
}

/** What is about to run out on a disk. */
export function shortagesOf({ mountPoint, usedPercent, freeBytes, inodesPercent }: Disk) {
  const found = [];
  if (usedPercent >= FULL_PERCENT)
    found.push({
      problem: `${mountPoint} is ${usedPercent}% full, with ${size(freeBytes)} left`,
      advice: `Free some space; \`du -xhd2 ${mountPoint} | sort -h | tail\` shows what takes it.`,
    });
  if (inodesPercent >= FULL_PERCENT)
    found.push({
      problem: `${mountPoint} has used ${inodesPercent}% of its inodes`,
      advice: `Delete files; \`du --inodes -xd3 ${mountPoint} | sort -n | tail\` shows where most are.`,
    });
  return found;
}
