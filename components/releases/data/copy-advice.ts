/** The commands with which an owner takes files to their new volume. */
import { posix } from "node:path";
import { command } from "#inventory/suggest";
import type { HostAccess } from "#provider/access";
import { quote } from "#provider/shell-file";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { dataFolderOf, type StoredMount } from "./mounts";

export type DataHosts = Pick<ReleaseDataInputs, "directory" | "volumeHosts" | "workers">;

/** A folder, and a host that has it. */
export interface HostFolder {
  readonly access: HostAccess;
  readonly folder: string;
  /** @default false */
  readonly isShared?: boolean;
}

/** Undefined if no host that has it is on. */
export function folderOf(
  { source }: Pick<StoredMount, "source">,
  { directory, volumeHosts, workers }: DataHosts,
): HostFolder | undefined {
  const { host, folder } = dataFolderOf(source, directory);
  const candidates =
    host === undefined
      ? volumeHosts
      : [...workers, ...volumeHosts].filter((access) => access.host === host);
  const access = candidates.find(({ offline }) => offline !== true);
  return access && { access, folder, isShared: host === undefined };
}

/** "run `...` as root on nas" */
export function copyCommand(from: HostFolder, to: HostFolder, mount: StoredMount): string {
  const { source } = mount;
  const parent = quote(posix.dirname(to.folder));
  const isVolume = "claim" in source && source.subPath === undefined;
  const prepare = `${isVolume ? "install -d -m 0700" : "mkdir -p"} ${parent}`;
  const copy = `${prepare} && cp -aT ${quote(from.folder)} ${quote(to.folder)}`;
  if (to.isShared || from.access.host === to.access.host)
    return `run \`${copy}\` as root on ${from.access.host}`;
  if (from.isShared) return `run \`${copy}\` as root on ${to.access.host}`;
  const send = `tar -C ${quote(from.folder)} -c .`;
  const receive = `${prepare} && mkdir -p ${quote(to.folder)} && tar -C ${quote(to.folder)} -xp --numeric-owner`;
  return `run \`${asRootOn(from.access, send)} | ${asRootOn(to.access, receive)}\` here`;
}

function asRootOn({ user, address, port, jump }: HostAccess, text: string): string {
  const options = [
    ...(jump ? [`-J ${jump.user}@${jump.address}:${jump.port}`] : []),
    ...(port === 22 ? [] : [`-p ${port}`]),
  ];
  const doubleQuoted = (line: string) => `"${line.replace(/["$`\\]/g, "\\$&")}"`;
  const line = user === "root" ? text : `sudo sh -c ${doubleQuoted(text)}`;
  return ["ssh", ...options, `${user}@${address}`, doubleQuoted(line)].join(" ");
}

/** Undefined if a host is off. */
export function commandToCopy(from: StoredMount, to: StoredMount, hosts: DataHosts) {
  const [source, destination] = [folderOf(from, hosts), folderOf(to, hosts)];
  if (source === undefined || destination === undefined) return undefined;
  // A folder cannot be copied into itself.
  if (destination.folder.startsWith(`${source.folder}/`)) return undefined;
  return copyCommand(source, destination, to);
}

export const importFrom = ({ access, folder }: HostFolder, { key, mountPath }: StoredMount) =>
  command(
    "import",
    `--data ${quote(`${access.user}@${access.address}:${folder}`)} ${quote(`${key}:${mountPath}`)}`,
  );

/** For a release from images, which this stops meanwhile. Undefined if the host is off. */
export function importCommand(from: StoredMount, to: StoredMount, hosts: DataHosts) {
  const source = folderOf(from, hosts);
  return source && `run \`${importFrom(source, to)}\``;
}
