import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { NodeInputs } from "../inputs";
import {
  labelChanges,
  managedLabels,
  type NodeFacts,
  parseNode,
  taintChanges,
} from "../node/node-object";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "../objects.sh", nodeConstants);
const readNodeObject = { text: script("read_node_object") };
const settle = { text: script("settle_node") };

/** The Node object as seen by a control plane; undefined if there is none. */
export async function nodeFacts(
  reader: Reader,
  through: HostAccess,
  node: string,
): Promise<NodeFacts | undefined> {
  const { stdout, code, stderr } = await reader.probe(through, {
    ...readNodeObject,
    vars: { node },
  });
  if (code !== 0) throw new Error(`reading node ${node} through ${through.host}: ${stderr}`);
  return stdout.trim() === "" ? undefined : parseNode(stdout);
}

/**
 * Sets labels and taints as declared, and uncordons the node if it should take pods. Needs a
 * control plane's credentials.
 * @param former the labels that were managed before: those no longer declared are removed
 */
export async function settleNode(
  session: Session,
  through: HostAccess,
  inputs: NodeInputs,
  former: Readonly<Record<string, string>> = {},
): Promise<void> {
  const live = await nodeFacts(session, through, inputs.node);
  if (live === undefined) throw new Error(`there is no node ${inputs.node} to label`);
  const managed = managedLabels(live.labels, { ...former, ...inputs.labels });
  const labels = labelChanges(managed, inputs.labels);
  const taints = taintChanges(live.taints, inputs.taints);
  const uncordon = inputs.schedulable && !live.schedulable;
  if (labels.length + taints.length === 0 && !uncordon) return;
  await session.run(through, {
    ...settle,
    vars: {
      node: inputs.node,
      labels: labels.join("\n"),
      taints: taints.join("\n"),
      uncordon: uncordon ? "yes" : "no",
    },
  });
}
