import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { EtcdMember } from "./etcd";
import type { NodeInputs } from "../inputs";
import { etcdMembers } from "../membership/leaving";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "etcd.sh", nodeConstants);
const remove = { text: script("remove_members") };

/**
 * Removes these members from etcd, which refuses if it would lose its quorum.
 * @param through a healthy control plane
 */
export async function removeMembers(
  session: Session,
  through: HostAccess,
  members: readonly EtcdMember[],
): Promise<void> {
  if (members.length === 0) return;
  const ids = members.map(({ id }) => id).join(" ");
  await session.run(through, { ...remove, vars: { ids } });
}

/**
 * Removes members that do not answer and belong to no declared control plane: dead hosts that are
 * leaving. The engine deletes them last, but as long as one is missing, etcd accepts no new member,
 * and in a cluster of three no other member may restart.
 * @returns the members that stay
 */
export async function dropLostMembers(
  session: Session,
  through: HostAccess,
  { node, peers }: Pick<NodeInputs, "node" | "peers">,
): Promise<EtcdMember[]> {
  const members = await etcdMembers(session, through);
  const declared = new Set([node, ...peers.map(({ host }) => host)]);
  const lost = members.filter(({ name, healthy }) => !healthy && !declared.has(name));
  await removeMembers(session, through, lost);
  return members.filter((member) => !lost.includes(member));
}
