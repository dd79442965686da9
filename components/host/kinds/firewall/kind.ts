import { onHost } from "#provider/description";
import { guardOfNetwork } from "#provider/guard/guard";
import type { Answer, Kind, Session } from "#provider/kind";
import { dropsOtherPorts } from "../../firewall";
import type { FirewallInputs } from "./resource";
import { APPLY, file, READ, REMOVE, renderFile, unit, unitText } from "./shell";

export const kind: Kind<FirewallInputs> = {
  type: "croft:host:Firewall",
  onChange: { access: "silent", rules: "update", atBoot: "update" },

  id: ({ access }) => access.host,

  describe({ op, inputs: { access, rules }, live }) {
    const subject = onHost(access);
    const object = `${access.host} to connections from outside the mesh`;
    if (op === "delete") return { subject, verb: "open", object, effect: "exposes" };
    if (live === undefined) return { subject, verb: "close", object };
    // The stack's `exposure` tells of single ports.
    if (dropsOtherPorts(live.rules) && !dropsOtherPorts(rules))
      return { subject, verb: "open", object, effect: "exposes", isComplete: true };
    return { subject, verb: "update", object: "the firewall", isComplete: true };
  },

  async read(reader, declared) {
    const vars = { declared: renderFile(declared.rules) };
    const inputs = observe(declared, await reader.probe(declared.access, { text: READ, vars }));
    return inputs && { inputs };
  },

  create: apply,
  update: (session, _olds, news) => apply(session, news),

  async delete(session, { access }) {
    await session.run(access, { text: REMOVE }, { guard });
  },
};

const guard = guardOfNetwork(unit, file);

/** The firewall as its host has it; undefined when nothing of it is there. */
export function observe(declared: FirewallInputs, { facts }: Answer): FirewallInputs | undefined {
  const live = facts["live"];
  if (live === undefined && facts["file"] === undefined && facts["unit"] === undefined)
    return undefined;
  return {
    ...declared,
    rules: live !== undefined && live === facts["meant"] ? declared.rules : (live ?? ""),
    atBoot:
      facts["file"] === renderFile(declared.rules) &&
      facts["unit"] === unitText &&
      (facts["drop_ins"] ?? "") === "" &&
      facts["enabled"] === "enabled",
  };
}

async function apply(session: Session, { access, rules }: FirewallInputs): Promise<void> {
  const script = { text: APPLY, vars: { unit_text: unitText } };
  await session.run(access, script, { stdin: renderFile(rules), plainStdin: true, guard });
}
