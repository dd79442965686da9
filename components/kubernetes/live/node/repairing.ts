import type { Answer, Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import { flannelSubnets } from "../network/cni";
import type { NodeInputs } from "../inputs";
import { kubeletConf, renderKubeletConf } from "./kubeconfig-files";
import type { NodeFacts } from "./node-object";
import { exitedOn, networkFault, notReady, READ_NODE, readNode } from "./node-read";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "repairing.sh", {
  ...nodeConstants,
  KUBELET_CONF: kubeletConf,
});
const startKubelet = { text: script("start_kubelet") };
const restoreFiles = { text: script("restore_kubelet_files") };
const putKubeletConf = { text: script("put_kubelet_conf") };
const record = { text: script("restore_record") };
const restrict = { text: script("restrict_permissions") };
const restoreCni = { text: script("restore_network") };

/**
 * Restores the kubelet's files as kubeadm created them, and restarts the kubelet; running pods
 * continue.
 */
export async function restoreKubeletFiles(session: Session, { access }: NodeInputs): Promise<void> {
  await session.run(access, restoreFiles);
}

/**
 * Writes kubelet.conf as kubeadm would, and restarts the kubelet.
 * @param own as for {@link renderKubeletConf}
 */
export async function restoreKubeletConf(
  session: Session,
  inputs: NodeInputs,
  own?: string,
): Promise<void> {
  const vars = { text: renderKubeletConf(inputs, own) };
  await session.run(inputs.access, { ...putKubeletConf, vars });
}

/**
 * Restores the record of a member that has lost it, with copies of kubeadm's files as they are now.
 */
export async function recordMember(session: Session, { access, authority }: NodeInputs) {
  await session.run(access, { ...record, vars: { digest: sha256(authority) } });
}

/** Removes permissions that others have on the node's files beyond kubeadm's own. */
export async function restrictPermissions(session: Session, { access }: NodeInputs): Promise<void> {
  await session.run(access, restrict);
}

/**
 * Restores the pod network. Without it the node is not Ready and its pods wait; with a wrong one,
 * its next pods are cut off.
 * @param server "host:port" of the API that the node uses
 * @param seconds to wait for its pod CIDRs; without an answer, those that flannel states are
 * accepted
 */
export async function restoreNetwork(
  session: Session,
  inputs: NodeInputs,
  server: string,
  seconds = 0,
): Promise<void> {
  const { access, address, node, network } = inputs;
  const vars = { node, server };
  const read = () => session.probe(access, { text: READ_NODE, vars });
  const answer =
    (await poll(session, seconds, async () => {
      const seen = await read();
      return readNode(seen).node?.podNetworks.length ? seen : undefined;
    })) ?? (await read());
  const found = readNode(answer).node;
  const announcement = networkFault(answer, found, address)?.announcement ?? {};
  await session.run(access, {
    ...restoreCni,
    vars: {
      node,
      network,
      subnets_due: flannelSubnets(found?.podNetworks ?? []).join("\n"),
      announcement: Object.entries(announcement)
        .map((entry) => entry.join("="))
        .join("\n"),
    },
  });
}

/** Writes the unit and restarts the kubelet; running pods continue. */
export async function restartKubelet(session: Session, inputs: NodeInputs): Promise<void> {
  await session.run(inputs.access, { ...startKubelet, vars: { unit: inputs.unit } });
}

/**
 * Waits until the node's own kubelet finds it in the cluster and, if requested, it is Ready with
 * the declared version.
 * @throws Error on timeout, with the condition that was not met
 */
export async function awaitNode(
  session: Session,
  inputs: NodeInputs,
  server: string,
  options: { readonly ready: boolean; readonly seconds: number },
): Promise<void> {
  const vars = { node: inputs.node, server };
  let unmet = "";
  const done = await poll(session, options.seconds, async () => {
    const answer = await session.probe(inputs.access, { text: READ_NODE, vars });
    const { node, membership } = readNode(answer);
    if (node !== undefined && !options.ready) return true;
    unmet =
      exitedOn(inputs.node, answer) ??
      (node === undefined ? membership : unmetCondition(node, answer, inputs));
    if (unmet === "") return true;
    session.progress(`waiting: ${unmet}`);
    return undefined;
  });
  if (done === undefined)
    throw new Error(`${inputs.node}: timed out after ${options.seconds} s: ${unmet}`);
}

/**
 * Why a node of the cluster does not serve yet; "" if it does. A node is Ready before its pods have
 * a network.
 */
function unmetCondition(node: NodeFacts, answer: Answer, { version, address }: NodeInputs): string {
  if (node.kubeletVersion !== version) return `not ${version} yet`;
  if (!node.ready) return notReady(node);
  const up =
    answer.facts["network"] !== undefined && networkFault(answer, node, address) === undefined;
  return up ? "" : "flannel is not up yet";
}
