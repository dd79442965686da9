import { existsSync, mkdirSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { TwinDisk, TwinHost } from "./plan";
import { run } from "./run";

/**
 * Size of every disk. The files are sparse, so they only take up space on the workstation as data
 * is written.
 */
const DISK_BYTES = 10 * 1024 ** 3;

/** A loop device on the workstation that stands for a disk. */
export interface LoopDevice {
  readonly id: string;
  /** "/dev/loop3" */
  readonly node: string;
  readonly major: number;
  readonly minor: number;
}

/**
 * Creates a host's sparse files and loop devices if they are missing. Device numbers change when
 * the workstation restarts, so they are looked up before every start of a host.
 */
export async function ensureDisks(host: TwinHost): Promise<LoopDevice[]> {
  const devices: LoopDevice[] = [];
  for (const disk of host.disks) {
    mkdirSync(dirname(disk.file), { recursive: true });
    if (!existsSync(disk.file)) {
      writeFileSync(disk.file, "");
      truncateSync(disk.file, DISK_BYTES);
    }
    const node = (await attached(disk)) ?? (await attach(disk));
    const numbers = statSync(node).rdev;
    // Bits 8 to 19 of a device number are the major number, which is 7 for loop devices.
    devices.push({ id: disk.id, node, major: (numbers >> 8) & 0xfff, minor: loopNumber(node) });
  }
  return devices;
}

/** Detaches a host's loop devices and removes the files behind them. */
export async function removeDisks(files: readonly string[]): Promise<void> {
  for (const file of files) {
    for (const node of await loopsOf(file)) {
      await run("losetup", ["--detach", node], { allowFailure: true });
    }
    rmSync(file, { force: true });
  }
}

/**
 * Detaches the loop devices of all disks in a folder. The files, and even the folder, may be
 * deleted already.
 */
export async function detachDisks(folder: string): Promise<void> {
  const list = await run("losetup", ["--list", "--noheadings", "--output", "NAME,BACK-FILE"], {
    allowFailure: true,
  });
  for (const node of loopsBelow(folder, list.stdout)) {
    await run("losetup", ["--detach", node], { allowFailure: true });
  }
}

/** @param list lines "/dev/loop3 /path/of/the file (deleted)" */
export function loopsBelow(folder: string, list: string): string[] {
  return list
    .split("\n")
    .map((line) => /^(\S+)\s+(.*)$/.exec(line))
    .flatMap((found) => (found?.[2]?.startsWith(`${folder}/`) ? [found[1] ?? ""] : []));
}

async function attach(disk: TwinDisk): Promise<string> {
  return (await run("losetup", ["--find", "--show", disk.file])).stdout.trim();
}

async function attached(disk: TwinDisk): Promise<string | undefined> {
  return (await loopsOf(disk.file))[0];
}

async function loopsOf(file: string): Promise<string[]> {
  const list = await run("losetup", ["--noheadings", "--output", "NAME", "--associated", file], {
    allowFailure: true,
  });
  return list.stdout
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
}

/**
 * The 12 of "/dev/loop12", which is also the minor number, since loop devices have no partitions by
 * default.
 */
function loopNumber(node: string): number {
  return Number(/(\d+)$/.exec(node)?.[1]);
}

/** Table that a host's first process reads: id, node, major, minor. */
export function renderDiskTable(devices: readonly LoopDevice[]): string {
  return devices.map((d) => `${d.id} ${d.node} ${d.major} ${d.minor}\n`).join("");
}
