import { stringify } from "yaml";
import { apiPort } from "#inventory/api-port";
import type { HostAccess } from "#provider/access";
import type { Reader, Script, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { sha256, bracketed } from "#provider/text";
import { type Authorities, fileLines, kubeadmFile, sentAuthorities } from "../node/files";
import { foreignMember, type NodeInputs } from "../inputs";
import { renderBootstrap } from "../node/kubeconfig-files";
import { etcdMembers } from "./leaving";
import { dropLostMembers } from "../etcd/lost-members";
import { memberFact, readyControlPlane, controlPlaneStatuses, foreignFileFaults } from "./members";
import { forgetResolver } from "../addons/resolver";
import { nodeFacts } from "./settling";
import { nodeConstants } from "../shell";

/** kubeadm's configuration for a join. */
export const joinFile = "/run/croft-join.yaml";
/**
 * The discovery kubeconfig that it refers to, with a token. Token-based discovery would work only
 * while everybody may read the ConfigMap `cluster-info`.
 * @see kubernetes.io, "kubeadm join", section "Turning off public access to the cluster-info
 * ConfigMap"
 */
const discoveryFile = "/run/croft-discovery.conf";
/** Both are deleted once the host has joined. */
export const joinFiles = `${joinFile} ${discoveryFile}`;

const script = shellScripts(__dirname, "membership.sh", {
  ...nodeConstants,
  JOIN_FILE: joinFile,
  JOIN_FILES: joinFiles,
});
const createToken = { text: script("admit_host") };
const dropToken = { text: script("drop_token") };
const join = { text: script("join_cluster") };
const readHost = { text: script("read_host") };

type Role = "a control plane" | "a worker";

/** What only a control plane needs. */
export interface ControlPlanePart {
  readonly authorities: Authorities;
  /** kubeadm's configuration. */
  readonly configuration: string;
}

/**
 * Why the host cannot become a node of the cluster, one sentence each; empty if it can, or if it is
 * one already.
 * @param live its node as it is; absent for a new one
 */
export async function joinFaults(
  reader: Reader,
  inputs: NodeInputs,
  role: Role,
  live?: NodeInputs,
): Promise<string[]> {
  const { access, node, authority } = inputs;
  const foreign = `${node} belongs to a cluster with another CA; reset that host by hand first (kubeadm reset)`;
  if (live !== undefined) return live.membership === foreignMember ? [foreign] : [];
  const answer = await reader.probe(access, readHost);
  const { facts } = answer;
  const member = memberFact(answer, node);
  if (member === undefined)
    return [
      ...foreignFileFaults(node, facts),
      ...(role === "a control plane" ? await peerFaults(reader, inputs) : []),
    ];
  if (member !== sha256(authority)) return [foreign];
  if (facts["role"] === role || (await wasTakenOut(reader, inputs))) return [];
  // The engine creates the new member before it deletes the old one, which would then clear both
  // from the host.
  return [
    `${node} is still ${facts["role"]} of this cluster: give it neither role and run \`npx croft up\`, so that it leaves, before it ` +
      `joins as ${role}`,
  ];
}

/**
 * A new control plane needs one to join through, and all others in etcd. A cluster's first control
 * plane is a member before this check runs.
 */
async function peerFaults(reader: Reader, { node, peers }: NodeInputs): Promise<string[]> {
  const { found, unreachable } = await controlPlaneStatuses(reader, peers);
  const through = found.find(({ member, ready }) => member && ready)?.access;
  const off = peers.filter(({ offline }) => offline === true).map(({ host }) => host);
  if (through !== undefined && off.length > 0) {
    const members = await etcdMembers(reader, through);
    const absent = members.filter(({ name }) => off.includes(name)).map(({ name }) => name);
    if (absent.length > 0)
      return [
        `etcd accepts no new member while ${absent.join(" and ")} is offline; switch that host on, or remove it from the ` +
          "inventory if it is gone for good",
      ];
  }
  if (unreachable.length > 0 || found.some(({ member }) => member)) return [];
  return [
    `none of the other declared control planes is in the cluster; declare ${node} beside the old one and run ` +
      "`npx croft up`, then remove the old one and run it again",
  ];
}

/**
 * Makes the host a node of the cluster, unless it already is one. `joinFaults` must have found
 * nothing.
 * @throws Error if no control plane can let it join
 */
export async function joinCluster(
  session: Session,
  inputs: NodeInputs,
  part?: ControlPlanePart,
): Promise<void> {
  const { access, node, authority } = inputs;
  const member = memberFact(await session.probe(access, readHost), node);
  if (member === sha256(authority) && !(await wasTakenOut(session, inputs))) return;
  const through = await readyControlPlane(session, inputs.peers, 120);
  await forgetResolver(session, through);
  if (part !== undefined) await dropLostMembers(session, through, inputs);
  const vars = { node, host: bracketed(inputs.address) };
  await withToken(session, through, { ...createToken, vars }, (token) =>
    session.run(
      access,
      { ...join, vars: { version: inputs.version, unit: inputs.unit, digest: sha256(authority) } },
      { timeoutSeconds: 600, stdin: joinLines(inputs, token, part) },
    ),
  );
}

/**
 * A host that was down when it was taken out does not know that: it still has its record, but the
 * cluster has no such node.
 */
async function wasTakenOut(reader: Reader, { peers, node }: NodeInputs): Promise<boolean> {
  const { found } = await controlPlaneStatuses(reader, peers);
  const through = found.find(({ member, ready }) => member && ready)?.access;
  return through !== undefined && (await nodeFacts(reader, through, node)) === undefined;
}

/**
 * Runs an action that needs a bootstrap token, and deletes the token afterwards.
 * @param make a script for the control plane `through`; its fact `token` is the token
 */
export async function withToken(
  session: Session,
  through: HostAccess,
  make: Script,
  use: (token: string) => Promise<unknown>,
): Promise<void> {
  session.progress(`getting a join token from ${through.host}`);
  const token = (await session.run(through, make)).facts["token"] ?? "";
  try {
    await use(token);
  } finally {
    // It expires soon anyway: if the host that issued it has died, that must not hide why its use
    // failed.
    await session.run(through, { ...dropToken, vars: { token } }).catch(() => undefined);
  }
}

/** Input of `receive_files` in a script that has kubeadm join the host with a token. */
export function joinLines(inputs: NodeInputs, token: string, part?: ControlPlanePart): string {
  return fileLines([
    ...(part === undefined ? [] : sentAuthorities(part.authorities)),
    { path: joinFile, mode: "600", content: renderJoin(inputs, part !== undefined) },
    { path: discoveryFile, mode: "600", content: renderBootstrap(inputs, token) },
    ...(part === undefined ? [] : [kubeadmFile(part.configuration)]),
  ]);
}

/** @see kubernetes.io, kubeadm Configuration (v1beta4), JoinConfiguration */
export function renderJoin(
  inputs: Pick<NodeInputs, "node" | "address">,
  controlPlane: boolean,
): string {
  return stringify({
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "JoinConfiguration",
    discovery: { file: { kubeConfigPath: discoveryFile } },
    nodeRegistration: {
      name: inputs.node,
      criSocket: "unix:///run/containerd/containerd.sock",
      taints: [],
    },
    ...(controlPlane
      ? {
          controlPlane: {
            localAPIEndpoint: { advertiseAddress: inputs.address, bindPort: apiPort },
          },
        }
      : {}),
  });
}
