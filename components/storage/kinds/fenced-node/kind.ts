import type { Kind, Session } from "#provider/kind";
import { readAbsentNode } from "#components/kubernetes/live/node/absent-node";
import { isBlocked } from "../../fencing/caps";
import { changeFence } from "../../fencing/change";
import { stageAnnotation } from "../../fencing/places";
import { readCluster } from "../../live/read-cluster";
import type { FencedNodeInputs } from "./resource";

const hold = (session: Session, { fencing, node }: FencedNodeInputs) =>
  changeFence(session, fencing, "hold", node);

export const kind: Kind<FencedNodeInputs> = {
  type: "croft:storage:FencedNode",
  onChange: { node: "replace", filesystem: "replace", fencing: "silent" },
  id: ({ node }) => node,
  describe({ op, inputs: { node } }) {
    const subject = { host: node };
    if (op === "delete") return { subject, verb: "stop keeping", object: `${node} fenced` };
    return {
      subject,
      verb: "fence",
      object: `${node} off the CephFS, and let its pods start elsewhere`,
    };
  },

  async read(reader, declared) {
    const { address, controlPlanes, members } = declared.fencing;
    const [node, cluster] = await Promise.all([
      readAbsentNode(reader, controlPlanes, declared.node),
      readCluster(reader, members),
    ]);
    const caps = cluster?.facts.clients[`client.${declared.filesystem}`]?.caps;
    const isHeld =
      node === undefined || (node.fenced && node.annotations[stageAnnotation] === "held");
    return isHeld && isBlocked(caps, address) ? { inputs: declared } : undefined;
  },
  create: hold,
  update: (session, _olds, news) => hold(session, news),
  delete: () => Promise.resolve(),
};
