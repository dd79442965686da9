import { onHost } from "#provider/description";
import { guardOfNetwork } from "#provider/guard/guard";
import type { Kind, Script, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { fixedAddressFaults } from "../../live/fixed-address";
import { setupUnit } from "../../live/names";
import { observeInterface } from "./observe";
import type { MeshInterfaceInputs } from "./resource";

const readScript = (inputs: MeshInterfaceInputs): Script => ({
  text: READ,
  vars: { interface: inputs.interface, setup: setupUnit(inputs.interface) },
});

const script = shellScripts(__dirname, "kind.sh");
const READ = script("read_interface");
const APPLY = script("apply_interface");
const REMOVE = script("remove_interface");

export const kind: Kind<MeshInterfaceInputs> = {
  type: "croft:mesh:MeshInterface",
  onChange: {
    access: "silent",
    interface: "replace",
    address: "update",
    port: "update",
    mtu: "update",
    mark: "update",
    publicKey: "update",
    setup: "update",
    atBoot: "update",
    up: "update",
    peers: "silent",
    presharedKeys: "update",
    peerFiles: "kept",
    strangers: "update",
    rights: "update",
  },

  id: ({ access, interface: name }) => `${access.host}:${name}`,

  describe: ({ op, inputs: { access, interface: name } }) => ({
    subject: onHost(access),
    verb: { create: "bring up", update: "update", delete: "take down" }[op],
    object: name,
  }),

  async read(reader, declared) {
    const inputs = observeInterface(
      declared,
      await reader.probe(declared.access, readScript(declared)),
    );
    return inputs && { inputs };
  },

  refuse: fixedAddressFaults,

  // Existing peers may come from a run whose record was lost, so none is removed before the next
  // read.
  create: (session, inputs) => apply(session, inputs, { strangers: [], rights: {} }),
  update: (session, olds, news) => apply(session, news, olds),

  async delete(session, { access, interface: name }) {
    const script = { text: REMOVE, vars: { interface: name, setup: setupUnit(name) } };
    const setup = [setupUnit(name), `${unitOf(name)}.wants`].map(
      (entry) => `/etc/systemd/system/${entry}`,
    );
    const guard = guardOfNetwork(unitOf(name), `/etc/wireguard/${name}.d`, ...setup);
    await session.run(access, script, { guard });
  },
};

const unitOf = (name: string) => `wg-quick@${name}.service`;

async function apply(
  session: Session,
  inputs: MeshInterfaceInputs,
  found: Pick<MeshInterfaceInputs, "strangers" | "rights">,
): Promise<void> {
  const { access, address, port, mtu, mark, publicKey } = inputs;
  const vars = {
    interface: inputs.interface,
    setup: setupUnit(inputs.interface),
    setup_text: inputs.setup,
    address,
    port: String(port),
    mtu: String(mtu),
    public_key: publicKey,
    mark,
    strangers: found.strangers.join("\n"),
    exposed: Object.keys(found.rights).join("\n"),
  };
  await session.run(
    access,
    { text: APPLY, vars },
    { guard: guardOfNetwork(unitOf(inputs.interface)) },
  );
}
