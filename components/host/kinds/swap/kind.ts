import { onHost } from "#provider/description";
import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import type { SwapInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const READ = script("read_swap");
const APPLY = script("disable_swap");
const REMOVE = script("allow_swap");

async function apply(session: Session, { access }: SwapInputs): Promise<void> {
  // What was swapped out must be read back, at a few megabytes per second from a slow card.
  await session.run(access, { text: APPLY }, { timeoutSeconds: 900 });
}

export const kind: Kind<SwapInputs> = {
  type: "croft:host:NoSwap",
  onChange: { access: "silent", areas: "update", units: "update" },

  id: ({ access }) => `${access.host}:swap`,

  describe({ op, inputs: { access } }) {
    const subject = onHost(access);
    if (op === "delete") return { subject, verb: "allow", object: "swap from the next boot" };
    return { subject, verb: "turn off", object: "swap" };
  },

  async read(reader, declared) {
    const { facts } = await reader.probe(declared.access, { text: READ });
    const { areas, units } = facts;
    return { inputs: { ...declared, areas: rows(areas), units: rows(units) } };
  },

  create: apply,
  update: (session, _olds, news) => apply(session, news),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE });
  },
};
