import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { isUntouched } from "#provider/noted-files";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import { fixedAddressFaults } from "../../live/fixed-address";
import { packed, peerPaths, tincFacts, type TincFacts } from "../../live/tinc-facts";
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

/** What a preview shows in place of a private key that is not the declared one. */
const otherKey = "[differs, or missing]";

/**
 * The node as its host has it. A daemon that runs with an older configuration than its files counts
 * as not running.
 *
 * @param keyHash of the declared private key
 * @returns undefined when nothing of it is there
 */
export function observeNode(
  declared: TincNodeInputs,
  facts: TincFacts,
  keyHash: string,
): TincNodeInputs | undefined {
  const own = Object.keys(declared.files);
  const present = own.filter((path) => path in facts.files);
  if (present.length === 0 && !facts.running && !facts.enabled) return undefined;
  const stale = facts.newerThanStart.some((path) => readOnce(path, own));
  const running = facts.running && !stale;
  return {
    ...declared,
    files: Object.fromEntries(present.map((path) => [path, facts.files[path]!])),
    privateKey: facts.keyHash === keyHash ? declared.privateKey : otherKey,
    // A missing interface has neither, which `running` already shows.
    address: facts.running ? facts.addresses.join(" ") : declared.address,
    mtu: facts.running ? facts.mtu : declared.mtu,
    atBoot: facts.enabled,
    running,
    rights: facts.folders,
    ...peerFiles(declared, facts),
  };
}

/** Whether tinc reads this file only when it starts. */
function readOnce(path: string, own: readonly string[]): boolean {
  return (
    path === "tinc.conf" ||
    path === "rsa_key.priv" ||
    (path.startsWith("hosts/") && own.includes(path))
  );
}

function peerFiles({ files, peers, peerFiles }: TincNodeInputs, facts: TincFacts) {
  const declared = peers.flatMap(peerPaths);
  const others = Object.keys(facts.files).filter((path) => !(path in files));
  const known = others.filter(
    (path) => declared.includes(path) || isUntouched(path, facts.stamps[path], peerFiles),
  );
  return {
    peerFiles: Object.fromEntries(known.map((path) => [path, facts.stamps[path] ?? ""])),
    strangers: [...others.filter((path) => !known.includes(path)), ...facts.overrides].sort(),
  };
}
