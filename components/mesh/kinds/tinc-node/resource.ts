import type { HostAccess } from "#provider/access";
import type { NotedFiles } from "#provider/noted-files";
import { kindResource } from "#provider/resource";
import type { TincFiles } from "../../live/tinc-facts";

export interface TincNodeInputs {
  readonly access: HostAccess;
  /** Name of tinc's network: /etc/tinc/<network>/, unit tinc@<network>. */
  readonly network: string;
  /** "tinc0" */
  readonly interface: string;
  /**
   * The node's own files by path under /etc/tinc/<network>/, without peers and without the private
   * key.
   */
  readonly files: TincFiles;
  /** RSA, PEM. Wrap it in `pulumi.secret`. */
  readonly privateKey: string;
  /** Address of the interface with its prefix length, as set by `tinc-up`. */
  readonly address: string;
  /** MTU of the interface in bytes, as set by `tinc-up`. */
  readonly mtu: number;
  /** Starts at boot. */
  readonly atBoot: boolean;
  /** Whether the daemon runs, with the current version of these files. */
  readonly running: boolean;
  /** Names of the members whose files may be there too; each is created by a TincPeer. */
  readonly peers: readonly string[];
  /** Files of peers, as the last read saw them. Always declared empty. */
  readonly peerFiles: NotedFiles;
  /** Undeclared files, and full paths of what overrides the unit. */
  readonly strangers: readonly string[];
  /** Folders with wrong permissions, by path: "directory, mode 0777, owner root:root". */
  readonly rights: Readonly<Record<string, string>>;
}

/**
 * tinc 1.0 on one host: its own files, private key, unit and interface. An address or MTU that was
 * changed by hand is corrected without a restart, and undeclared files are removed. Delete stops
 * tinc and removes its directory.
 *
 * @see tinc.conf(5), tincd(8)
 */
export class TincNode extends kindResource<
  TincNodeInputs,
  "atBoot" | "running" | "peerFiles" | "strangers" | "rights"
>("croft:mesh:TincNode", {
  atBoot: true,
  running: true,
  peerFiles: {},
  strangers: [],
  rights: {},
}) {}
