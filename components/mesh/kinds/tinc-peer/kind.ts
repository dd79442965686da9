import type { HostAccess } from "#provider/access";
import { differing, onEachPart, readParts } from "#provider/host-parts";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { tincFacts, packed, peerPaths, type TincFiles } from "../../live/tinc-facts";
import type { TincPeerInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_peer");
const REMOVE = script("remove_peer");

export const kind: Kind<TincPeerInputs> = {
  type: "croft:mesh:TincPeer",
  onChange: { network: "replace", interface: "silent", peer: "replace", hosts: "update" },

  id: ({ network, peer }) => `${network}:${peer}`,

  describe({ op, inputs: { network, peer, hosts } }) {
    const where = `tinc network ${network} on ${Object.keys(hosts).join(", ")}`;
    if (op === "delete") return { verb: "remove", object: `${peer} from ${where}` };
    return { verb: "configure", object: `peer ${peer} of ${where}` };
  },

  async read(reader, declared) {
    const { network, interface: name, peer } = declared;
    const hosts = await readParts(declared.hosts, async (part) => {
      const facts = await tincFacts(reader, part.access, network, name);
      const own = peerPaths(peer).filter((path) => path in facts.files);
      if (own.length === 0) return undefined;
      return {
        ...part,
        files: Object.fromEntries(own.map((path) => [path, facts.files[path]!])),
        // A daemon that does not run reads them when it starts.
        loaded: !own.some((path) => facts.newerThanReload.includes(path)),
      };
    });
    return Object.keys(hosts).length === 0 ? undefined : { inputs: { ...declared, hosts } };
  },

  create: (session, inputs) =>
    onEachPart(inputs.hosts, (part) => write(session, inputs, part.access, part.files)),
  update: (session, olds, news) =>
    onEachPart(differing(olds.hosts, news.hosts), (part) =>
      write(session, news, part.access, part.files),
    ),

  delete: (session, inputs) =>
    onEachPart(inputs.hosts, ({ access }) => write(session, inputs, access, {}, REMOVE)),
};

async function write(
  session: Session,
  { network, peer }: TincPeerInputs,
  access: HostAccess,
  files: TincFiles,
  text = APPLY,
): Promise<void> {
  const stale = peerPaths(peer).filter((path) => !(path in files));
  const vars = { network, files: packed(files), stale: stale.join("\n") };
  await session.run(access, { text, vars });
}
