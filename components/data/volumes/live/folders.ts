import type { HostAccess } from "#provider/access";
import type { Reader, Script } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers } from "#provider/silence";
import { timedOut } from "#provider/ssh/errors";
import { rows, words } from "#provider/text";
import { leastFreeGibibytes } from "#components/kubernetes/render-kubeadm";
import { diskDirectoryName, disksFile, localDirectory } from "./local-disk";

/** Constants of folders.sh, and of the scripts that copy volumes. */
export const folderConstants = {
  LOCAL_DIRECTORY: localDirectory,
  DISK_DIRECTORY: diskDirectoryName,
  DISKS_FILE: disksFile,
  LIST_SECONDS: 30,
  RESERVED_MEBIBYTES: leastFreeGibibytes * 1024,
  // Numeric user IDs belong to the image, whatever the hosts call them. A database can change a
  // file twice in a second without changing its size, so times are compared to the nanosecond.
  RSYNC_OPTIONS: "--archive --hard-links --sparse --numeric-ids --modify-window=-1 --delete-before",
};

/** The functions of folders.sh. */
export const foldersScript = shellScripts(__dirname, "folders.sh", folderConstants);

/** Where a volume is: the `locationOf` a local one, or `sharedStorage`. */
export type Location = string;

/** No host has this name. */
export const sharedStorage: Location = "shared storage";

/** What one location has of a volume. */
export interface Folder {
  /** Of its `data`; "none" if there is no such directory, as after a move. */
  readonly content: "files" | "empty" | "none";
  /**
   * Whether a restore has filled it in place of a lost one, and no `pulumi up` has followed yet.
   */
  readonly restored: boolean;
  /** A move has filled it, and has not started the release on it yet. @default absent: none has */
  readonly moving?: true;
  /** The disk that its `data` is a link to. @default absent: none */
  readonly disk?: string;
}

/**
 * By location and "NAMESPACE/NAME". A location is absent if it has neither its directory nor a
 * mount there, if its host is offline, or if it is shared storage that hangs.
 */
export type Folders = ReadonlyMap<Location, ReadonlyMap<string, Folder>>;

/** Where to look. */
export interface Locations {
  /** The directory of the shared volumes, and the hosts that have it. */
  readonly directory: string;
  readonly volumeHosts: readonly HostAccess[];
  /** Hosts that may have local volumes. */
  readonly workers: readonly HostAccess[];
}

/** A location has no volumes if none of these hosts has a file in this folder. */
export interface Backing {
  readonly hosts: readonly HostAccess[];
  readonly folder: string;
}

/** @param claims as "NAMESPACE/NAME", or patterns */
export function foldersProbe(directory: string, claims: readonly string[]): Script {
  return { text: foldersScript("read_folders"), vars: { directory, claims: claims.join(" ") } };
}

/** @param fact of that probe */
export function parseFolders(fact: string | undefined): Map<string, Folder> {
  return new Map(
    rows(fact)
      .map(words)
      .map(([claim = "", content, ...marks]) => {
        const disk = marks.find((mark) => mark.startsWith("/"));
        const folder: Folder = {
          content: content as Folder["content"],
          restored: marks.includes("restored"),
          ...(marks.includes("moving") && { moving: true }),
          ...(disk && { disk }),
        };
        return [claim, folder];
      }),
  );
}

/**
 * Finds the folders of these claims on shared storage, and those of all local volumes.
 * @throws UnreachableError or CredentialsError if a host that should be on cannot be asked, or one
 * of its disks hangs
 */
export async function findFolders(
  reader: Reader,
  { directory, volumeHosts, workers }: Locations,
  claims: readonly string[],
): Promise<Folders> {
  const online = (hosts: readonly HostAccess[]) => hosts.filter(({ offline }) => offline !== true);
  const shared = firstThenOthers(
    online(volumeHosts),
    async (host) => (await reader.probe(host, foldersProbe(directory, claims))).facts["folders"],
    (fact) => fact !== undefined,
  ).then((facts) => [[sharedStorage, facts.find((fact) => fact !== undefined)] as const]);
  const local = online(workers).map(async (access) => {
    const { facts } = await reader.probe(access, {
      text: foldersScript("read_local_folders"),
      vars: { directory: localDirectory },
    });
    if (facts["hanging"] !== undefined)
      throw timedOut(access, `listing ${facts["hanging"]}`, folderConstants.LIST_SECONDS);
    return Object.entries(facts).map(
      ([name, fact]) => [name.replace("folders", access.host), fact] as const,
    );
  });
  const all = (await Promise.all([shared, ...local])).flat();
  return new Map(
    all.flatMap(([location, fact]) => (fact === undefined ? [] : [[location, parseFolders(fact)]])),
  );
}

export const findLocalFolders = (reader: Reader, workers: readonly HostAccess[]) =>
  findFolders(reader, { directory: "", volumeHosts: [], workers }, []);

/** The locations that have files of a claim. */
export function locationsWithFiles(folders: Folders, claim: string): Location[] {
  return [...folders].flatMap(([location, its]) =>
    its.get(claim)?.content === "files" ? location : [],
  );
}

/** Whether a location has a claim's `data`, with or without files. */
export function hasData(folders: Folders, location: Location, claim: string): boolean {
  return (folders.get(location)?.get(claim)?.content ?? "none") !== "none";
}
