/** Chooses the disks that a new machine gives to Ceph. It erases none. */
import { size } from "#components/common/units";
import { type DiskFacts, diskRefusal } from "#components/storage/live/disk";
import { UsageError } from "../../command-line";
import { confirm } from "../../questions";
import type { Dialogue } from "../../run";

export interface DiskSituation {
  readonly host: string;
  /** The paths on the command line, and in the inventory. */
  readonly named: readonly string[];
  readonly declared: readonly string[];
  /** The sizes of the machine's empty disks, by path. */
  readonly emptyBytes: Readonly<Record<string, number>>;
  /** The UUIDs of the host's OSDs; none if Ceph is lost. */
  readonly osds: readonly string[];
  inspect(path: string): Promise<DiskFacts>;
}

export interface ChosenDisk {
  readonly path: string;
  /** The UUID of the OSD that it keeps. @default absent: it is empty */
  readonly osd?: string;
}

/** Why Ceph cannot take a disk; undefined if it can. */
function obstacleOf(path: string, disk: DiskFacts, { declared, osds }: DiskSituation) {
  if (disk.osd === undefined) return diskRefusal(disk, path, "");
  if (!osds.includes(disk.osd))
    return `${path} holds an OSD that Ceph cannot use for this host; to discard its data, run: wipefs --all ${disk.real}`;
  return declared.includes(path)
    ? undefined
    : `${path} holds an OSD of this host, so it needs the path that the inventory has for it`;
}

/**
 * The named disks, or else the declared ones if the machine has them all. Any other choice is
 * confirmed. @throws UsageError
 */
export async function chooseDisks(
  situation: DiskSituation,
  dialogue: Dialogue,
): Promise<ChosenDisk[]> {
  const { host, named, declared, emptyBytes } = situation;
  const wanted = await Promise.all(
    (named.length > 0 ? named : declared).map(async (path) => {
      const disk = await situation.inspect(path);
      return { path, disk, obstacle: obstacleOf(path, disk, situation) };
    }),
  );
  const usable = wanted.filter(({ obstacle }) => obstacle === undefined);
  const chosen = usable.map(({ path, disk: { osd } }) => ({ path, ...(osd && { osd }) }));
  const obstacles = wanted.flatMap(({ obstacle }) => (obstacle ? `${host}: ${obstacle}` : []));
  if (obstacles.length === 0) return chosen;
  if (named.length > 0) throw new UsageError(obstacles.join("\n"));

  // A disk has several paths.
  for (const path of Object.keys(emptyBytes)) {
    const { real } = await situation.inspect(path);
    if (!usable.some(({ disk }) => disk.real === real)) chosen.push({ path });
  }
  if (chosen.length === 0)
    throw new UsageError(
      [
        ...obstacles,
        `The new ${host} has no empty disk for Ceph. Connect one, and run this again.`,
      ].join("\n"),
    );
  const naming = `To choose the disks, write them after the address: ${host} USER@ADDRESS,${chosen[0]!.path}`;
  const offer = [
    ...obstacles,
    `Ceph can use these disks of the new ${host}, and would erase the empty ones:`,
    ...chosen.map(({ path, osd }) => {
      const bytes = emptyBytes[path];
      return `  ${path} (${osd ? "keeps its OSD" : bytes ? `empty, ${size(bytes)}` : "empty"})`;
    }),
    naming,
  ].join("\n");
  if (await confirm(dialogue, offer, "Use them for Ceph?")) return chosen;
  throw new UsageError(`Nothing was changed. ${naming}`);
}
