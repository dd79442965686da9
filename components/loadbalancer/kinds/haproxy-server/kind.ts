import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { READ, balancerFacts } from "../../live/facts";
import { observeServer, renderTarget } from "./observe";
import type { HaproxyServerInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_server");
const REMOVE = script("remove_server");

async function apply(session: Session, inputs: HaproxyServerInputs, mode: "changed" | "always") {
  const { access, backend, server, address, port } = inputs;
  const vars = { backend, server, target: renderTarget(address, port), mode };
  await session.run(access, { text: APPLY, vars });
}

export const kind: Kind<HaproxyServerInputs> = {
  type: "croft:loadbalancer:Server",
  onChange: {
    access: "silent",
    backend: "replace",
    server: "replace",
    address: "update",
    port: "update",
    administration: "update",
  },

  id: ({ access, backend, server }) => `${access.host}:${backend}/${server}`,

  describe({ op, inputs: { access, backend, server, address, port } }) {
    const subject = onHost(access);
    if (op === "delete")
      return { subject, verb: "drain and remove", object: `${server} of ${backend}` };
    return {
      subject,
      verb: "route",
      object: `${backend} to ${server} at ${renderTarget(address, port)}`,
    };
  },

  async read(reader, declared) {
    const facts = balancerFacts(await reader.probe(declared.access, { text: READ }));
    const inputs = observeServer(declared, facts);
    return inputs === undefined ? undefined : { inputs };
  },

  create: (session, inputs) => apply(session, inputs, "changed"),

  // A state set through the runtime socket is in no file: only a new process forgets it.
  update: (session, _olds, news) => apply(session, news, "always"),

  async delete(session, { access, backend, server }) {
    await session.run(access, { text: REMOVE, vars: { backend, server } });
  },
};
