import type { HostAccess } from "#provider/access";
import type { NotedFiles } from "#provider/noted-files";
import { kindResource } from "#provider/resource";

export interface MeshInterfaceInputs {
  readonly access: HostAccess;
  /** WireGuard interface: "wg0". */
  readonly interface: string;
  /** Its address with the mesh's prefix length. */
  readonly address: string;
  /** UDP port it listens on. */
  readonly port: number;
  /** Bytes. */
  readonly mtu: number;
  /**
   * Firewall mark of the encrypted packets, as `wg` prints it. Declared "off": a policy rule could
   * misroute marked ones.
   */
  readonly mark: string;
  /** Counterpart of the private key, which is only in /etc/wireguard/<interface>.conf. */
  readonly publicKey: string;
  /**
   * Text of the unit that follows `wg-quick`. A read adds a line if it does not follow, and one for
   * each drop-in.
   */
  readonly setup: string;
  /** Starts at boot. */
  readonly atBoot: boolean;
  readonly up: boolean;
  /** Public keys of the declared peers; each is created by a MeshPeer. */
  readonly peers: readonly string[];
  /**
   * Public keys of peers with an additional preshared key, which the other side does not know.
   * Always declared empty.
   */
  readonly presharedKeys: readonly string[];
  /** Files of peers, as the last read saw them. Always declared empty. */
  readonly peerFiles: NotedFiles;
  /**
   * Undeclared: "KEY ALLOWED-IPS" of live peers, paths of peer files, and paths of what overrides
   * the interface's unit.
   */
  readonly strangers: readonly string[];
  /**
   * Wrong permissions of peer files and their folder, by path: "regular file, mode 0666, owner
   * root:root".
   */
  readonly rights: Readonly<Record<string, string>>;
}

/**
 * A running WireGuard interface, brought up by `wg-quick` from its file. Differences are corrected
 * while it runs, so no session is lost. Undeclared peers are removed. Delete takes the interface
 * down, and removes the peer files that a leaving host keeps until then.
 */
export class MeshInterface extends kindResource<
  MeshInterfaceInputs,
  "mark" | "atBoot" | "up" | "presharedKeys" | "peerFiles" | "strangers" | "rights"
>("croft:mesh:MeshInterface", {
  mark: "off",
  atBoot: true,
  up: true,
  presharedKeys: [],
  peerFiles: {},
  strangers: [],
  rights: {},
}) {}
