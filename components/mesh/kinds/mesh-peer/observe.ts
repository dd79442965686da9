import { isIP } from "node:net";
import { type InterfaceFacts, type LivePeer, sessionSeconds } from "../../live/wireguard-facts";
import type { OnHost } from "#provider/host-parts";
import { keysIn, type PeerSettings, parsePeerFile } from "../../live/wireguard-peer-file";

/**
 * The peer as one host has it, from its file and the live interface.
 *
 * Each field shows the live value if that differs from the declared one, else the file's. The endpoint is an exception:
 * WireGuard sets it to the source of the last authentic packet, so a different live endpoint is drift only if there is no
 * session. If either the file or the live peer is missing, the public key is shown as empty, so that both are written again.
 * The same if another file has the peer too, since the next boot would take the last one's settings.
 *
 * @param name in the inventory
 * @returns undefined if both are missing
 */
export function observePeer(
  name: string,
  declared: OnHost<PeerSettings>,
  facts: InterfaceFacts,
): OnHost<PeerSettings> | undefined {
  const text = facts.files[name];
  const file = text === undefined ? undefined : parsePeerFile(text);
  const key = declared.publicKey || file?.publicKey;
  const live = facts.live?.find((peer) => peer.publicKey === key);
  const known = live ?? file;
  if (known === undefined) return text === undefined ? undefined : broken(declared, declared);
  const copied = Object.entries(facts.files).some(
    ([other, others]) => other !== name && keysIn(others).includes(known.publicKey),
  );
  if (live === undefined || file === undefined || copied) return broken(declared, known);
  return {
    ...declared,
    publicKey: file.publicKey,
    endpoint: observeEndpoint(live, file, facts.now),
    allowedIps: differs(live.allowedIps, declared.allowedIps) ? live.allowedIps : file.allowedIps,
    keepaliveSeconds:
      live.keepaliveSeconds !== declared.keepaliveSeconds
        ? live.keepaliveSeconds
        : file.keepaliveSeconds,
  };
}

function broken(declared: OnHost<PeerSettings>, known: PeerSettings): OnHost<PeerSettings> {
  const { endpoint, allowedIps, keepaliveSeconds } = known;
  return { ...declared, endpoint, allowedIps, keepaliveSeconds, publicKey: "" };
}

function observeEndpoint(live: LivePeer, file: PeerSettings, now: number): string {
  if (file.endpoint === "" || live.endpoint === file.endpoint) return file.endpoint;
  // What a name resolves to is unknown, and it may not resolve at all yet: the interface keeps trying.
  if (isIP(file.endpoint.replace(/:\d+$/, "").replace(/^\[|\]$/g, "")) === 0) return file.endpoint;
  if (live.endpoint === "") return "";
  return now - live.handshake <= sessionSeconds ? file.endpoint : live.endpoint;
}

function differs(a: readonly string[], b: readonly string[]): boolean {
  return a.join() !== b.join();
}
