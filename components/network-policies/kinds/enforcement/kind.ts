import type { HostAccess } from "../../../../provider/access";
import type { Kind, Reader, Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { rows } from "../../../../provider/text";
import { enforcer } from "../../../kubernetes/policy-enforcer";
import { linkLocalRule, ownNodeRule, queue, table, unit } from "../../node-rules";
import type { EnforcementInputs } from "./resource";

/** For pulling the image, or for the kubelet's longest pause between two starts of a container, which is five minutes. */
const timeoutSeconds = 600;

const script = shellScripts(__dirname, "kind.sh", {
  ENFORCER: enforcer.name,
  ENFORCER_SECONDS: timeoutSeconds,
  LINK_LOCAL_RULE: linkLocalRule,
  OWN_NODE_RULE: ownNodeRule,
  POLICY_QUEUE: queue,
  POLICY_TABLE: table,
  POLICY_UNIT: unit,
});
const READ = { text: script("read_enforcement") };
const AWAIT = { text: script("await_enforcement") };

export const kind: Kind<EnforcementInputs> = {
  type: "croft:network-policies:Enforcement",
  onChange: { access: "silent", problems: "update" },
  onlyChecks: true,
  id: ({ access }) => access.host,

  sentence: (verb, { access }) =>
    `${verb === "delete" ? "stop checking" : "make sure"} that ${access.host} enforces NetworkPolicies`,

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
  const warning =
    `${access.host}: its kernel ${unable} has no module nft_queue, so the pods on this node are not isolated; ` +
    "boot a kernel that has it, such as Debian's";
  return { problems: rows(problems), warnings: unable === undefined ? [] : [warning] };
}

async function enforce(session: Session, access: HostAccess): Promise<void> {
  await session.run(access, AWAIT, { timeoutSeconds: timeoutSeconds + 120 });
  for (const warning of (await observe(session, access)).warnings)
    session.progress(warning, "warning");
}
