import { basename } from "node:path";
import type { HostAccess } from "#provider/access";
import type { Answer, Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { type PeerSettings, splitAllowedIps } from "./wireguard-peer-file";

/**
 * WireGuard drops a session 180 seconds after its last handshake (REJECT_AFTER_TIME in its paper,
 * section 6.1).
 */
export const sessionSeconds = 180;

/** What one probe of a host's interface found. */
export interface InterfaceFacts {
  /** Text of every peer file by peer name. */
  readonly files: Readonly<Record<string, string>>;
  /** Live peers; undefined if the interface does not exist. */
  readonly live?: readonly LivePeer[];
  /** The host's clock, seconds since the epoch. */
  readonly now: number;
}

export interface LivePeer extends PeerSettings {
  /** Seconds since the epoch, 0 for never. */
  readonly handshake: number;
}

const script = shellScripts(__dirname, "wireguard.sh");
const READ = script("read_peers");

/** All peers of an interface as their host has them. */
export async function wireguardFacts(
  reader: Reader,
  access: HostAccess,
  interfaceName: string,
): Promise<InterfaceFacts> {
  const vars = { interface: interfaceName };
  return parseWireguard(await reader.probe(access, { text: READ, vars }));
}

export function parseWireguard({ facts }: Answer): InterfaceFacts {
  const files: Record<string, string> = {};
  for (const part of (facts["files"] ?? "").split(/^#file /m).slice(1)) {
    const end = part.indexOf("\n");
    files[basename(part.slice(0, end), ".conf")] = part.slice(end + 1);
  }
  const now = Number(facts["now"]);
  const live = facts["live"];
  return { files, now, ...(live === undefined ? {} : { live: parseDump(live) }) };
}

/**
 * The rows of `wg show <interface> dump` after the interface's own, without the preshared key:
 * public key, endpoint, allowed IPs, latest handshake, received, sent, keepalive. @see wg(8), show
 */
export function parseDump(text: string): LivePeer[] {
  return rows(text).map((row) => {
    const [publicKey = "", endpoint = "", allowed = "", handshake = "0", , , keepalive = "off"] =
      row.split("\t");
    return {
      publicKey,
      endpoint: endpoint === "(none)" ? "" : endpoint,
      allowedIps: allowed === "(none)" ? [] : splitAllowedIps(allowed),
      handshake: Number(handshake),
      keepaliveSeconds: keepalive === "off" ? 0 : Number(keepalive),
    };
  });
}
