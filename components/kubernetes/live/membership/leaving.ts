import type { HostAccess } from "#provider/access";
import type { Reader, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { OfflineError } from "#provider/ssh/errors";
import { bracketed } from "#provider/text";
import { backupSeconds, backupConstants } from "#components/data/backups/live/places";
import { departureFault, type EtcdMember, parseMembers } from "../etcd/etcd";
import type { NodeInputs } from "../inputs";
import { readyControlPlane, controlPlaneStatuses } from "./members";
import { nodeConstants } from "../shell";
import { stopScriptSeconds } from "../pods/stopping";

const script = shellScripts(__dirname, "membership.sh", { ...nodeConstants, ...backupConstants });
const listMembers = { text: script("list_members") };
const depart = { text: script("remove_node") };
const reset = { text: script("reset_host") };

/**
 * Takes a node out of the cluster: drains it, removes its etcd member and its node object, and
 * clears the host if it can be reached. The last control plane is just cleared, which destroys the
 * cluster.
 *
 * @throws Error if etcd would lose its quorum, or if no control plane is left that could take the
 * node out; OfflineError if the last control plane is declared offline
 */
export async function leaveCluster(session: Session, inputs: NodeInputs): Promise<void> {
  const { access, node } = inputs;
  const alive = await isAlive(session, access);
  const { found, unreachable } = await controlPlaneStatuses(session, inputs.peers);
  const others = found.some(({ member }) => member);
  if (!others && unreachable.length > 0)
    throw new Error(
      `${node} cannot leave: ${unreachable.join(", ")} cannot be reached, but may still run the cluster`,
    );
  if (others) {
    const through = await readyControlPlane(session, inputs.peers);
    const members = await etcdMembers(session, through);
    const fault = departureFault(members, node);
    if (fault !== undefined) throw new Error(`${node} cannot leave: ${fault}`);
    const names = [node, `https://${bracketed(inputs.address)}:2380`];
    const vars = {
      node,
      alive: alive ? "yes" : "no",
      etcd_id: members.find(({ name }) => names.includes(name))?.id ?? "",
    };
    await session.run(
      through,
      { ...depart, vars },
      { timeoutSeconds: backupSeconds + stopScriptSeconds },
    );
  }
  if (alive) await session.run(access, reset, { timeoutSeconds: 240 });
  else if (!others)
    throw access.offline === true
      ? new OfflineError([access.host])
      : new Error(`${node} cannot be reached, and no other control plane is left`);
}

async function isAlive(session: Session, access: HostAccess): Promise<boolean> {
  if (access.offline === true) return false;
  return session.probe(access, { text: ":" }).then(
    () => true,
    () => false,
  );
}

/** etcd's members and which of them answer, as seen by one control plane. */
export async function etcdMembers(reader: Reader, through: HostAccess): Promise<EtcdMember[]> {
  const answer = await reader.probe(through, listMembers);
  return parseMembers(answer.facts["list"] ?? "", answer.stdout);
}
