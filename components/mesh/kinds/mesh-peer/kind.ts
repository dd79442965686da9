import { differing, onEachPart, type OnHost, readParts } from "#provider/host-parts";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { wireguardFacts } from "../../live/wireguard-facts";
import { type PeerSettings, renderPeerFile } from "../../live/wireguard-peer-file";
import { observePeer } from "./observe";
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
      // A peer may have roamed from its declared endpoint: setting that again without need would interrupt the session.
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
