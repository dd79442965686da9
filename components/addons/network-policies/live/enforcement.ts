import { shellScripts } from "#provider/shell-file";
import { enforcer } from "#components/kubernetes/policy-enforcer";
import { linkLocalRule, ownNodeRule, queue, table, unit } from "../node-rules";

/**
 * For pulling the image, or for the kubelet's longest pause between two starts of a container,
 * which is five minutes.
 */
export const timeoutSeconds = 600;

const script = shellScripts(__dirname, "enforcement.sh", {
  ENFORCER: enforcer.name,
  ENFORCER_SECONDS: timeoutSeconds,
  LINK_LOCAL_RULE: linkLocalRule,
  OWN_NODE_RULE: ownNodeRule,
  POLICY_QUEUE: queue,
  POLICY_TABLE: table,
  POLICY_UNIT: unit,
});
export const READ = { text: script("read_enforcement") };
export const AWAIT = { text: script("await_enforcement") };

export const describeUnable = (kernel: string): string =>
  `its kernel ${kernel} has no module nft_queue, so the pods on this node are not isolated`;
