import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { orchestrated } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { type ClusterView, readClusterOrSilence } from "../../live/read-cluster";
import { settled } from "../../live/settled";
import { wake } from "../../live/wake";
import type { CephClusterInputs } from "./resource";

/**
 * Which daemons serve a cluster whose monitors answer. Without a manager, the orchestrator accepts
 * no commands.
 */
export const describeServing = ({ orchestrated }: ClusterFacts) =>
  orchestrated ? settled.cluster.serving : "monitors without a manager";

const script = shellScripts(__dirname, "kind.sh");
const RESCUE = script("rescue_admin");

/**
 * Reads the cluster once its monitors and managers respond. If they do not, starts them on every
 * host and waits. This run may already have repaired the network between them, in which case
 * nothing has to be started.
 * @throws Error with what still does not answer after five minutes
 */
export async function served(
  session: Session,
  { members, fsid }: CephClusterInputs,
): Promise<ClusterView> {
  const seen = await readClusterOrSilence(session, members, 0);
  if (seen !== undefined && "facts" in seen && seen.facts.orchestrated) return seen;
  const online = members.filter((access) => access.offline !== true);
  await wake(session, online, fsid, ["mon", "mgr"]);
  await rescue(session, online, fsid);
  return orchestrated(session, members, 300);
}

/**
 * Restores admin access on the first host whose monitor allows it. The other hosts' resources copy
 * the files from there.
 */
async function rescue(
  session: Session,
  members: readonly HostAccess[],
  fsid: string,
): Promise<void> {
  for (const access of members) {
    const script = { text: RESCUE, vars: { fsid, host: access.host } };
    const rescued = session.run(access, script).then(
      () => true,
      () => false,
    );
    if (await rescued) return;
  }
}
