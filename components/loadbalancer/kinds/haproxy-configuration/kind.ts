import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { READ, balancerFacts } from "../../live/facts";
import { observeConfiguration } from "./observe";
import type { HaproxyConfigurationInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const APPLY = script("apply_configuration");
const REMOVE = script("remove_configuration");

async function apply(
  session: Session,
  { access, text }: HaproxyConfigurationInputs,
  mode: "changed" | "always",
  found: readonly string[],
): Promise<void> {
  // Servers without a file disappear with the old process.
  const strangers = found.filter((path) => path.startsWith("/")).join("\n");
  await session.run(access, { text: APPLY, vars: { text, mode, strangers } });
}

export const kind: Kind<HaproxyConfigurationInputs> = {
  type: "croft:loadbalancer:Configuration",
  onChange: {
    access: "silent",
    text: "update",
    servers: "silent",
    serverFiles: "kept",
    strangers: "update",
    loaded: "update",
    stopped: "update",
  },

  id: ({ access }) => `${access.host}:haproxy.cfg`,

  describe({ op, inputs: { access } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "restore", object: "the previous haproxy.cfg" };
    return { subject, verb: "configure", object: "haproxy", isComplete: true };
  },

  async read(reader, declared) {
    const facts = balancerFacts(await reader.probe(declared.access, { text: READ }));
    const inputs = observeConfiguration(declared, facts);
    return inputs === undefined ? undefined : { inputs };
  },

  // Existing servers may come from a run whose record was lost, so none is removed before the next read.
  create: (session, inputs) => apply(session, inputs, "changed", []),
  // Only a new process reopens frontends that were shut down in the old one.
  update: (session, olds, news) => apply(session, news, "always", olds.strangers),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE });
  },
};
