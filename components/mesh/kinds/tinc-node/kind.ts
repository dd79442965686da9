import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import { fixedAddressFaults } from "../../live/fixed-address";
import { tincFacts, packed } from "../../live/tinc-facts";
import { observeNode, readOnce } from "./observe";
import type { TincNodeInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_node");
const REMOVE = script("remove_node");

export const kind: Kind<TincNodeInputs> = {
  type: "croft:mesh:TincNode",
  onChange: {
    access: "silent",
    network: "replace",
    interface: "replace",
    files: "update",
    privateKey: "update",
    address: "update",
    mtu: "update",
    atBoot: "update",
    running: "update",
    peers: "silent",
    peerFiles: "kept",
    strangers: "update",
    rights: "update",
  },

  id: ({ access, network }) => `${access.host}:${network}`,

  describe: ({ op, inputs: { access, network } }) => ({
    subject: onHost(access),
    verb: { create: "start", update: "update", delete: "remove" }[op],
    object: `tinc network ${network}`,
  }),

  async read(reader, declared) {
    const { access, network } = declared;
    const facts = await tincFacts(reader, access, network, declared.interface);
    const inputs = observeNode(declared, facts, sha256(declared.privateKey));
    return inputs && { inputs };
  },

  refuse: fixedAddressFaults,

  async create(session, inputs) {
    const found = await kind.read(session, inputs);
    await apply(session, inputs, found?.inputs ?? { ...inputs, files: {}, running: false });
  },

  update: (session, olds, news) => apply(session, news, olds),

  async delete(session, { access, network }) {
    await session.run(access, { text: REMOVE, vars: { network } });
  },
};

async function apply(session: Session, news: TincNodeInputs, olds: TincNodeInputs): Promise<void> {
  const { access, network, address, mtu, files, privateKey } = news;
  const own = Object.keys(files);
  const restart =
    !olds.running || own.some((path) => readOnce(path, own) && olds.files[path] !== files[path]);
  const left = Object.keys(olds.files).filter((path) => !(path in files));
  const vars = {
    network,
    interface: news.interface,
    address,
    mtu: String(mtu),
    files: packed(files),
    stale: [...left, ...olds.strangers].join("\n"),
    private_key: privateKey,
    action: restart ? "restart" : "keep",
  };
  await session.run(access, { text: APPLY, vars });
}
