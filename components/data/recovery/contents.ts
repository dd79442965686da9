import { shown } from "#inventory/one-line";
import { UsageError } from "#inventory/usage-error";
import { isWithin } from "#inventory/validate/mounts";
import {
  type ArchivedVolume,
  mainRepository,
  parseIncompleteMark,
} from "../backups/live/archive-comment";
import type { DataContext } from "../lifecycle/context";
import { inspectArchive, read } from "./archives";
import type { Reader } from "./readers";
import { type StoredBackup, readerOfPart } from "./repositories";

/** A volume of a backup, or a folder or file in it, and the host that reads it. */
export interface Selection extends ArchivedVolume {
  readonly by: Reader;
  /** Below the volume, with a leading slash. Empty for all of it. */
  readonly selected: string;
  readonly isFile: boolean;
}

/** Whether a volume is a `path`. */
export const isHostPath = ({ name }: { readonly name: string }) => name.startsWith("/");

/** A backup of a release, with its volumes in name order. */
export type OpenBackup = Awaited<ReturnType<typeof openBackup>>;

export async function openBackup(backup: StoredBackup, context: DataContext) {
  const { by, name: archive } = backup;
  const { parts, roots, ...facts } = await inspectArchive(backup, context);
  const own = roots.map((root): ArchivedVolume => ({
    name: root.split("/")[0]!,
    isLive: false,
    owner: mainRepository,
    archive,
    root,
  }));
  const mark = backup.incompleteMark;
  const warnings = parseIncompleteMark(
    mark ? await read(by, "print_comment", { archive: mark }, context) : "",
  );
  const volumes = [...own, ...parts]
    .map((volume): ArchivedVolume => {
      const unreadable = warnings.get(volume.name);
      return { ...volume, ...(unreadable !== undefined && { unreadable }) };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const description = [
    ...facts.description,
    ...[...warnings].map(
      ([name, warning]) => `It is incomplete, since not all of ${name} could be read: ${warning}`,
    ),
  ];
  return { ...backup, ...facts, description, volumes };
}

/**
 * @param path "VOLUME", "VOLUME/FILE", or the same for a `path`
 * @throws UsageError if the backup lacks it
 */
export async function select(
  backup: OpenBackup,
  path: string,
  context: DataContext,
): Promise<Selection> {
  const lacks = `the backup of ${backup.time} has no ${shown(path)}`;
  const volume = backup.volumes.findLast(({ name }) => isWithin(path, name));
  if (volume === undefined)
    throw new UsageError(
      `${lacks}; begin with one of its volumes: ${backup.volumes.map(({ name }) => name).join(", ")}`,
    );
  const { owner, archive, root, name } = volume;
  const by = owner === mainRepository ? backup.by : await readerOfPart(volume, context);
  const selected = path.slice(name.length);
  const type =
    selected === "" && !isHostPath(volume)
      ? "d"
      : await read(by, "print_type", { archive, path: root + selected }, context);
  if (type === "")
    throw new UsageError(
      `${lacks}; \`${name} --list\` shows what it has, and --at takes an earlier backup`,
    );
  return { ...volume, by, selected, isFile: type !== "d" };
}

/** Without its folders, in the order of their paths. */
export async function filesOf(
  { by, archive, name, root, selected }: Selection,
  context: DataContext,
) {
  const listed = await read(by, "list_entries", { archive, path: root + selected }, context);
  return listed
    .split("\0")
    .flatMap((entry) => {
      const [, bytes, day, clock, path] = /^[^d] (\d+) (\S+)T(\S{8})\S* (.*)$/s.exec(entry) ?? [];
      return path === undefined
        ? []
        : { path: name + path.slice(root.length), bytes: Number(bytes), time: `${day} ${clock}` };
    })
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** The text of a file beside the volumes of a backup; empty if it has none. */
export const fileIn = ({ by, name }: StoredBackup, file: string, context: DataContext) =>
  read(by, "print_file", { archive: name, file }, context);
