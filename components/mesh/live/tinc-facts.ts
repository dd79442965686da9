import type { HostAccess } from "#provider/access";
import type { Answer, Reader } from "#provider/kind";
import { type NotedFiles, parseStamps } from "#provider/noted-files";
import { shellScripts } from "#provider/shell-file";
import { rows, wordAndRest, words } from "#provider/text";
import { tincNode } from "./names";

/**
 * Files by path relative to /etc/tinc/<network>/; those that tinc runs are executable on the host.
 */
export type TincFiles = Readonly<Record<string, string>>;

/** Every file that a peer with this inventory name may have. */
export function peerPaths(peer: string): string[] {
  const node = tincNode(peer);
  return [`conf.d/${node}.conf`, `hosts/${node}`, `hosts/${node}-up`, `hosts/${node}-down`];
}

/** One line "PATH BASE64" per file, for `put_all`. */
export function packed(files: TincFiles): string {
  return Object.entries(files)
    .map(([path, content]) => `${path} ${Buffer.from(content, "utf8").toString("base64")}`)
    .join("\n");
}

/** What one probe found out about a host's tinc. */
export interface TincFacts {
  /**
   * All files but the private key. If a file has the wrong owner or mode, or is a link, its content
   * ends with a line saying so.
   */
  readonly files: TincFiles;
  /** When each of them last changed. */
  readonly stamps: NotedFiles;
  /** Folders that are not 0700 root:root, by path: "directory, mode 0777, owner root:root". */
  readonly folders: Readonly<Record<string, string>>;
  /** Hash of the private key, "" if there is none that only root can read. */
  readonly keyHash: string;
  readonly enabled: boolean;
  /** Paths of what overrides its unit. */
  readonly overrides: readonly string[];
  /** The daemon runs and its interface has come up. */
  readonly running: boolean;
  /** Files that have changed since the daemon's start, and since its last reload. */
  readonly newerThanStart: readonly string[];
  readonly newerThanReload: readonly string[];
  /** Nodes that the daemon reaches now. */
  readonly reached: readonly string[];
  /** Of the interface, in bytes; 0 if there is none. */
  readonly mtu: number;
  readonly addresses: readonly string[];
}

const script = shellScripts(__dirname, "tinc.sh");
const READ = script("read_network");

/** @param network tinc's own name for it, which names its folder and its unit */
export async function tincFacts(
  reader: Reader,
  access: HostAccess,
  network: string,
  interfaceName: string,
): Promise<TincFacts> {
  const vars = { network, interface: interfaceName };
  return parseTinc(await reader.probe(access, { text: READ, vars }));
}

export function parseTinc({ facts }: Answer): TincFacts {
  const rights = Object.fromEntries(rows(facts["rights"]).map(wordAndRest));
  const files = Object.entries(facts)
    .filter(([name]) => name.startsWith("file:"))
    .map(([name, content]) => {
      const path = name.slice("file:".length);
      return [path, path in rights ? `${content}# ${rights[path]!}\n` : content] as const;
    });
  return {
    files: Object.fromEntries(files),
    folders: Object.fromEntries(rows(facts["folders"]).map(wordAndRest)),
    stamps: parseStamps(facts["stamps"]),
    keyHash: (facts["key"] ?? "").split(" ")[0]!,
    enabled: facts["enabled"] === "enabled",
    overrides: words(facts["overrides"]),
    running:
      facts["active"] === "active" && facts["started"] === "yes" && facts["mtu"] !== undefined,
    newerThanStart: words(facts["newer_start"]),
    newerThanReload: words(facts["newer_reload"]),
    reached: words(facts["reached"]),
    mtu: Number(facts["mtu"] ?? 0),
    addresses: words(facts["addresses"]),
  };
}
