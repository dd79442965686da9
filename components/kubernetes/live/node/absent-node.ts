import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { firstThenOthers, SilentError } from "#provider/silence";
import { nodeConstants } from "../shell";
import { type NodeFacts, parseNode } from "./node-object";

const READ = shellScripts(__dirname, "absent-node.sh", nodeConstants)("read_absent_node");

/**
 * The Node of a host that cannot be asked itself; undefined if the cluster has none.
 * @throws SilentError if no API answers
 */
export async function readAbsentNode(
  reader: Reader,
  controlPlanes: readonly HostAccess[],
  node: string,
): Promise<NodeFacts | undefined> {
  const results = await firstThenOthers(
    controlPlanes.filter(({ offline }) => offline !== true),
    (access) => reader.probe(access, { text: READ, vars: { node } }).catch(() => undefined),
    (answer) => answer?.code === 0,
  );
  const answer = results.find((answer) => answer?.code === 0);
  if (answer === undefined) throw new SilentError(`reading the taints of ${node}: no API answers`);
  return answer.facts["node"] ? parseNode(answer.facts["node"]) : undefined;
}
