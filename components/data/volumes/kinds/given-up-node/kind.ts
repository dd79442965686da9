import type { Kind, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { readyControlPlane } from "#components/kubernetes/live/membership/members";
import { readAbsentNode } from "#components/kubernetes/live/node/absent-node";
import { nodeConstants } from "#components/kubernetes/live/shell";
import type { GivenUpNodeInputs } from "./resource";

const key = "node.kubernetes.io/out-of-service";

const script = shellScripts(__dirname, "kind.sh", nodeConstants);
const TAINT = script("taint_node");
const UNTAINT = script("untaint_node");

async function run(session: Session, { members, node }: GivenUpNodeInputs, text: string) {
  const through = await readyControlPlane(session, members);
  await session.run(through, { text, vars: { node, key } });
}

export const kind: Kind<GivenUpNodeInputs> = {
  type: "croft:volumes:GivenUpNode",
  onChange: { members: "silent", node: "replace" },
  id: ({ node }) => node,
  describe({ op, inputs: { node } }) {
    const subject = { host: node };
    if (op === "delete") return { subject, verb: "let", object: `pods run on ${node} again` };
    return { subject, verb: "let", object: `the pods of ${node} start elsewhere` };
  },

  async read(reader, declared) {
    const node = await readAbsentNode(reader, declared.members, declared.node);
    return node?.taints.includes(`${key}=nodeshutdown:NoExecute`)
      ? { inputs: declared }
      : undefined;
  },
  create: (session, inputs) => run(session, inputs, TAINT),
  update: (session, _olds, news) => run(session, news, TAINT),
  delete: (session, inputs) => run(session, inputs, UNTAINT),
};
