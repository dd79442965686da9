import { isIP } from "node:net";
import { differing, onEachPart, type OnHost, readParts } from "#provider/host-parts";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import {
  type InterfaceFacts,
  type LivePeer,
  sessionSeconds,
  wireguardFacts,
} from "../../live/wireguard-facts";
import {
  keysIn,
  parsePeerFile,
  type PeerSettings,
  renderPeerFile,
} from "../../live/wireguard-peer-file";
import type { MeshPeerInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_peer");
const REMOVE = script("remove_peer");

type Part = OnHost<PeerSettings>;

async function apply(
  session: Session,
  inputs: MeshPeerInputs,
  part: Part,
  oldKey: string,
  endpoint: string,
) {
  await session.run(part.access, {
    text: APPLY,
    vars: {
      interface: inputs.interface,
      peer: inputs.peer,
      content: renderPeerFile(part),
      old_key: oldKey,
      public_key: part.publicKey,
      allowed_ips: part.allowedIps.join(","),
      keepalive: String(part.keepaliveSeconds),
      endpoint,
    },
  });
}

export const kind: Kind<MeshPeerInputs> = {
  type: "croft:mesh:MeshPeer",
  onChange: { interface: "replace", peer: "replace", hosts: "update" },

  id: ({ interface: name, peer }) => `${name}:${peer}`,

  describe({ op, inputs: { interface: name, peer, hosts } }) {
    const where = `${name} on ${Object.keys(hosts).join(", ")}`;
    if (op === "delete") return { verb: "remove", object: `${peer} from ${where}` };
    return { verb: "configure", object: `peer ${peer} of ${where}` };
  },

  async read(reader, declared) {
    const { interface: name, peer } = declared;
    const hosts = await readParts(declared.hosts, async (part) =>
      observePeer(peer, part, await wireguardFacts(reader, part.access, name)),
    );
    return Object.keys(hosts).length === 0 ? undefined : { inputs: { ...declared, hosts } };
  },

  create: (session, inputs) =>
    onEachPart(inputs.hosts, (part) => apply(session, inputs, part, "", part.endpoint)),

  update(session, olds, news) {
    return onEachPart(differing(olds.hosts, news.hosts), (part, host) => {
      const old = olds.hosts[host];
      // A peer may have roamed from its declared endpoint: setting that again without need would
      // interrupt the session.
      const moved = old?.endpoint !== part.endpoint || old.publicKey !== part.publicKey;
      return apply(session, news, part, old?.publicKey ?? "", moved ? part.endpoint : "");
    });
  },

  delete: (session, { interface: name, peer, hosts }) =>
    onEachPart(hosts, ({ access, publicKey }) => {
      const vars = { interface: name, peer, public_key: publicKey };
      return session.run(access, { text: REMOVE, vars });
    }),
};

/**
 * The peer as one host has it, from its file and the live interface.
 *
 * Each field shows the live value if that differs from the declared one, else the file's. The
 * endpoint is an exception: WireGuard sets it to the source of the last authentic packet, so a
 * different live endpoint is drift only if there is no session. If either the file or the live peer
 * is missing, the public key is shown as empty, so that both are written again. The same if another
 * file has the peer too, since the next boot would take the last one's settings.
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
  // What a name resolves to is unknown, and it may not resolve at all yet: the interface keeps
  // trying.
  if (isIP(file.endpoint.replace(/:\d+$/, "").replace(/^\[|\]$/g, "")) === 0) return file.endpoint;
  if (live.endpoint === "") return "";
  return now - live.handshake <= sessionSeconds ? file.endpoint : live.endpoint;
}

function differs(a: readonly string[], b: readonly string[]): boolean {
  return a.join() !== b.join();
}
