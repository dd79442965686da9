import type { HostAccess } from "#provider/access";
import { onHost } from "#provider/description";
import type { Kind, Reader, Session } from "#provider/kind";
import { rows } from "#provider/text";
import { AWAIT, describeUnable, READ, timeoutSeconds } from "../../live/enforcement";
import type { EnforcementInputs } from "./resource";

export const kind: Kind<EnforcementInputs> = {
  type: "croft:network-policies:Enforcement",
  onChange: { access: "silent", problems: "update" },
  onlyChecks: true,
  id: ({ access }) => access.host,

  describe: ({ op, inputs: { access } }) => ({
    subject: onHost(access),
    verb: op === "delete" ? "stop checking" : "make sure",
    object: `that ${access.host} enforces NetworkPolicies`,
  }),

  async read(reader, declared) {
    const { problems, warnings } = await observe(reader, declared.access);
    return { inputs: { ...declared, problems }, warnings };
  },

  create: (session, { access }) => enforce(session, access),
  update: (session, _olds, { access }) => enforce(session, access),
  delete: () => Promise.resolve(),
};

async function observe(reader: Reader, access: HostAccess) {
  const { problems, unable } = (await reader.probe(access, READ)).facts;
  const warnings = rows(unable).map(
    (kernel) =>
      `${access.host}: ${describeUnable(kernel)}; boot a kernel that has it, such as Debian's`,
  );
  return { problems: rows(problems), warnings };
}

async function enforce(session: Session, access: HostAccess): Promise<void> {
  await session.run(access, AWAIT, { timeoutSeconds: timeoutSeconds + 120 });
  for (const warning of (await observe(session, access)).warnings)
    session.progress(warning, "warning");
}
