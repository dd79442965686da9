import type { Answer, Properties } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import {
  certificateExpiries,
  type CertificateExpiry,
  certificateStatus,
  firstExpiry,
} from "./certificates";
import { flannelSubnets } from "../network/cni";
import { announcementOf, wrongAnnotation } from "../network/flannel-node";
import { foreignMember, type NodeInputs, settled } from "../inputs";
import { kubeconfigFaults, kubeconfigStatus } from "./kubeconfig-files";
import { kubeletFilesStatus, permissionsStatus } from "./node-files";
import { managedLabels, type NodeFacts, parseNode } from "./node-object";
import { binaryStatus } from "./binaries";
import { nodeConstants } from "../shell";
import { nodeVersion, versionsIn } from "../upgrade/validate";

const script = shellScripts(__dirname, "node-read.sh", nodeConstants);
export const READ_NODE = script("read_node");

/** What the host and the API have returned, before it is compared with the declaration. */
export interface NodeReading {
  /**
   * Digest of the CA of the cluster that it joined; undefined if the host never completed a join.
   */
  readonly member: string | undefined;
  /** Its membership record is missing, and only kubeadm's files show that it has joined. */
  readonly unrecorded: boolean;
  readonly node: NodeFacts | undefined;
  /** "in the cluster", or what is wrong. */
  readonly membership: string;
}

/** Parses the answer to `READ_NODE`. */
export function readNode(answer: Answer): NodeReading {
  const [, json, status] = /^([^]*)\n(\d{3})$/.exec(answer.facts["node"] ?? "") ?? [];
  const node = status === "200" ? parseNode(json!) : undefined;
  const { member, unrecorded } = answer.facts;
  return {
    member,
    unrecorded: unrecorded !== undefined,
    node,
    membership: membershipOf(status, node),
  };
}

/**
 * How long a node may be not Ready, for a boot or a restart of what it runs on, before it counts as
 * broken.
 */
const graceMinutes = 5;

function membershipOf(status: string | undefined, node: NodeFacts | undefined): string {
  switch (status) {
    case "200":
      return node?.ready === false && minutesSince(node.since) > graceMinutes
        ? notReady(node)
        : settled.membership;
    case "404":
      return "its Node object is missing";
    case undefined:
    case "000":
      return "unknown: the API does not answer";
    default:
      return `the API refuses its kubelet (HTTP ${status})`;
  }
}

/** "not Ready: container runtime is down" */
export function notReady({ condition }: NodeFacts): string {
  return ["not Ready", condition].filter(Boolean).join(": ");
}

function minutesSince(time: Date | undefined): number {
  return time === undefined ? 0 : (Date.now() - time.getTime()) / 60_000;
}

/**
 * The networks that flannel serves instead of the node's present ones; undefined if they agree or
 * flannel has not stated any. A node whose object was recreated has new networks, and flannel only
 * learns of them when it starts.
 */
function formerSubnets({ facts }: Answer, node: NodeFacts): string | undefined {
  const subnets = (facts["subnets"] ?? "").split("\n");
  const due = flannelSubnets(node.podNetworks);
  if (subnets[0] === "" || due.every((subnet) => subnets.includes(subnet))) return undefined;
  return `[flannel serves ${subnets.join(", ")}, not ${due.join(", ")}]`;
}

/** Something wrong with how a node takes part in the pod network. */
export interface NetworkFault {
  readonly description: string;
  /** Annotations that correct it; none if flannel has to be restarted. */
  readonly announcement: Readonly<Record<string, string>>;
}

/** @returns undefined if nothing is wrong */
export function networkFault(
  answer: Answer,
  node: NodeFacts | undefined,
  address: string,
): NetworkFault | undefined {
  if (node === undefined) return undefined;
  const former = formerSubnets(answer, node);
  if (former !== undefined) return { description: former, announcement: {} };
  const announcement = announcementOf(answer.facts["interfaces"], address);
  const description = wrongAnnotation(node.annotations, announcement);
  return description === undefined ? undefined : { description, announcement };
}

/**
 * The inputs as the node has them. What the API did not return stays as declared; only `membership`
 * shows that.
 * @param own "host:port" of the node's own API server. @default it has none
 * @param authorities as for {@link certificateExpiries}
 */
export function liveNode<I extends NodeInputs>(
  declared: I,
  answer: Answer,
  own?: string,
  authorities: Readonly<Record<string, string>> = { "ca.crt": declared.authority },
): I {
  const { node, membership, member, unrecorded } = readNode(answer);
  const foreign = member !== sha256(declared.authority);
  const known = unrecorded ? "in the cluster, but its record on the host is missing" : membership;
  return {
    ...declared,
    membership: foreign ? foreignMember : known,
    unit: answer.facts["unit"] ?? "",
    network:
      networkFault(answer, node, declared.address)?.description ??
      answer.facts["network"] ??
      declared.network,
    kubelet: answer.facts["kubelet"] ?? "",
    kubeletConfig: answer.facts["kubelet_options"] ?? "",
    kubeletFiles: kubeletFilesStatus(answer.facts),
    kubeconfigs: kubeconfigStatus(kubeconfigFaults(answer, declared, own)),
    permissions: permissionsStatus(
      answer.facts["permissions"],
      declared.strictModes && answer.facts["readable"],
    ),
    programs: binaryStatus(answer.facts["programs"] ?? "", versionsIn(declared.version)[0]),
    certificates: certificateStatus(expiriesOf(answer, authorities, declared.node)),
    ...(node === undefined
      ? {}
      : {
          labels: managedLabels(node.labels, declared.labels),
          taints: node.taints,
          schedulable: node.schedulable,
          version: nodeVersion(node.kubeletVersion, answer.facts["server_version"] || undefined),
        }),
  };
}

/**
 * When each certificate of the node expires.
 * @param authorities and node: as for {@link certificateExpiries}
 */
export function expiriesOf(
  { facts }: Answer,
  authorities?: Readonly<Record<string, string>>,
  node?: string,
): CertificateExpiry[] {
  const text = (facts["certificates"] ?? "") + (facts["servers"] ?? "");
  return certificateExpiries(text, authorities, node);
}

/**
 * A warning about a daemon of the node that is down, quoting its log, or that is about to exit;
 * none if all is well.
 */
export function nodeWarnings(node: string, { facts }: Answer): string[] {
  const description = facts["ended"] || facts["ending"];
  return description ? [`${node}: ${description}`] : [];
}

/**
 * Describes the daemon that has exited on a node, for a wait that depends on it; undefined if all
 * are running.
 * @throws Error if it will not come back by itself
 */
export function exitedOn(node: string, answer: Answer): string | undefined {
  const [description] = nodeWarnings(node, answer);
  if (answer.facts["permanent_failure"]) throw new Error(description);
  return answer.facts["ended"] || undefined;
}

/** What the read of a node returns beside its inputs. */
export function nodeOutputs(answer: Answer): Properties {
  return { certificatesEnd: firstExpiry(expiriesOf(answer)) };
}
