import { apiPort } from "#inventory/api-port";
import type { Answer, Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256, bracketed } from "#provider/text";
import { parseMembers } from "../../live/etcd/etcd";
import {
  certificateStatus,
  dueCertificates,
  firstExpiry,
  renewalDays,
  urgentDays,
} from "../../live/node/certificates";
import { authorityFiles } from "../../live/node/files";
import { settledControlPlane } from "../../live/inputs";
import { memberFact } from "../../live/membership/members";
import { expiriesOf, liveNode } from "../../live/node/node-read";
import { nodeConstants } from "../../live/shell";
import type { ControlPlaneInputs } from "./resource";

/**
 * The certificates that kubeadm issues from the CAs, without super-admin.conf: only the host that
 * ran `kubeadm init` has that.
 */
export const serverCertificates = [
  "apiserver.crt",
  "apiserver-etcd-client.crt",
  "apiserver-kubelet-client.crt",
  "front-proxy-client.crt",
  "etcd/server.crt",
  "etcd/peer.crt",
  "etcd/healthcheck-client.crt",
  "admin.conf",
  "controller-manager.conf",
  "scheduler.conf",
] as const;

const script = shellScripts(__dirname, "kind.sh", {
  ...nodeConstants,
  AUTHORITY_FILES: authorityFiles,
  SERVER_CERTIFICATES: serverCertificates,
});
const READ = script("read_control_plane");

/**
 * Reads the state of the host, its own API server and its own etcd in one script, independently of
 * the other control planes.
 */
export function probeControlPlane(reader: Reader, inputs: ControlPlaneInputs): Promise<Answer> {
  const vars = { node: inputs.node, server: serverOf(inputs) };
  return reader.probe(inputs.access, { text: READ, vars });
}

/** "host:port" of its own API server. */
export const serverOf = ({ address }: ControlPlaneInputs) => `${bracketed(address)}:${apiPort}`;

/** The inputs as the host has them; undefined if it is not a member of a cluster. */
export function liveControlPlane(
  declared: ControlPlaneInputs,
  answer: Answer,
): ControlPlaneInputs | undefined {
  const { facts } = answer;
  if (memberFact(answer, declared.node) === undefined) return undefined;
  const live = liveNode(declared, answer, serverOf(declared), declared.authorities);
  const expiries = expiriesOf(answer, declared.authorities, declared.node);
  const days = isNeededForQuorum(declared) ? urgentDays : renewalDays;
  return {
    ...live,
    membership:
      live.membership === settledControlPlane.membership
        ? memberStatus(declared, answer)
        : live.membership,
    certificates:
      facts["renewing"] === undefined
        ? certificateStatus(expiries, new Date(), days)
        : "renewed, but not in use everywhere",
    manifests: facts["manifests"] || settledControlPlane.manifests,
    configuration: facts["configuration"] ?? "",
    authorities: liveAuthorities(declared, facts["authorities"] ?? ""),
  };
}

/**
 * A renewal would be refused then, and an early one must not stop the run that deals with a lost
 * host.
 */
function isNeededForQuorum({ peers }: ControlPlaneInputs): boolean {
  const present = peers.filter(({ offline }) => !offline).length;
  return present < peers.length && present <= (peers.length + 1) / 2;
}

/** A warning if certificates are due, but their renewal has to wait. */
export function postponedRenewal(declared: ControlPlaneInputs, answer: Answer): string[] {
  const expiries = expiriesOf(answer).filter(({ name }) => name !== "kubelet");
  if (!isNeededForQuorum(declared) || dueCertificates(expiries).length === 0) return [];
  const absent = declared.peers.filter(({ offline }) => offline).map(({ host }) => host);
  return [
    `${declared.node}: its certificates expire on ${firstExpiry(expiries)}, and renewing them now would cost etcd its quorum; ` +
      `bring back ${absent.join(" and ")}, and run \`npx croft up\` again`,
  ];
}

/** Whether its etcd member votes and its API server serves; "in the cluster" when both do. */
function memberStatus({ node }: ControlPlaneInputs, { facts }: Answer): string {
  if (!facts["etcd"]) return "its etcd does not answer";
  const member = parseMembers(facts["etcd"], "").find(({ name }) => name === node);
  if (member === undefined) return "it is not a member of etcd";
  if (member.learner) return "its etcd member is still a learner";
  if (!facts["ready"]?.startsWith("ok")) return "its API server is not ready";
  return settledControlPlane.membership;
}

/** Content is compared by hash, so that no key leaves the host. */
function liveAuthorities(declared: ControlPlaneInputs, sums: string): Record<string, string> {
  const found = new Map(
    sums.split("\n").map((line) => [line.slice(66).trim(), line.slice(0, 64)] as const),
  );
  return Object.fromEntries(
    Object.entries(declared.authorities).flatMap(([path, content]) => {
      const sum = found.get(path);
      if (sum === undefined) return [];
      return [[path, sum === sha256(content) ? content : `[differs: sha256 ${sum}]`]];
    }),
  );
}
