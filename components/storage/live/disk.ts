import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { quote, shellFile } from "#provider/shell-file";

/** Shell text that prints what is on the disk at $disk, as JSON. */
export const READ_DISK = `export disk; python3 -S -c ${quote(shellFile(__dirname, "disk.py"))}`;

/** A disk as its host sees it. */
export interface DiskFacts {
  /** The device that the stable path refers to at the moment. */
  readonly real?: string;
  /** "" if empty; "bluestore"; "missing"; "unreadable"; else a description of what was found. */
  readonly holds: string;
  /** Commands that discard what is on it. */
  readonly free?: string;
  /** Why it is unreadable: "Input/output error". */
  readonly error?: string;
  /** For BlueStore: uuids of the OSD and of its cluster. */
  readonly osd?: string;
  readonly fsid?: string;
}

/** @param text what `READ_DISK` printed @throws SyntaxError if it is not JSON */
export function parseDisk(text: string): DiskFacts {
  return JSON.parse(text) as DiskFacts;
}

/** @throws Error if the probe fails */
export async function inspectDisk(
  reader: Reader,
  access: HostAccess,
  disk: string,
): Promise<DiskFacts> {
  const answer = await reader.probe(access, { text: READ_DISK, vars: { disk } });
  if (answer.code !== 0)
    throw new Error(`reading ${disk} on ${access.host}: ${answer.stderr.trim()}`);
  return parseDisk(answer.stdout);
}

/** Why a disk cannot be used at all; undefined if it can be read. */
export function failure({ holds, error }: DiskFacts, path: string): string | undefined {
  if (holds === "missing") return `${path} does not exist`;
  return holds === "unreadable" ? `${path} cannot be read: ${error}` : undefined;
}

/**
 * Why a disk must not become an OSD of this cluster; undefined if it may. An OSD that an earlier
 * run began for this cluster is accepted, and continued.
 */
export function diskRefusal(disk: DiskFacts, path: string, fsid: string): string | undefined {
  const failed = failure(disk, path);
  if (failed !== undefined || disk.holds === "") return failed;
  if (disk.holds !== "bluestore")
    return `${path} is not empty (${disk.holds}); to discard its data, run: ${disk.free}`;
  if (disk.fsid === fsid) return undefined;
  const whose = disk.fsid === "" || disk.fsid === undefined ? "an unknown cluster" : disk.fsid;
  return `${path} holds an OSD of another Ceph cluster (${whose}); to discard its data, zap it there`;
}
