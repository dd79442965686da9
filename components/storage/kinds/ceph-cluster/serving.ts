import type { HostAccess } from "../../../../provider/access";
import type { Session } from "../../../../provider/kind";
import { shellScripts } from "../../../../provider/shell-file";
import { orchestrated } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import { type Look, lookOrSilence } from "../../live/look";
import { settled } from "../../live/settled";
import { wake } from "../../live/wake";
import type { CephClusterInputs } from "./resource";

/** What serves a cluster whose monitors answer. Without a manager, the orchestrator takes no commands. */
export const describeServing = ({ orchestrated }: ClusterFacts) =>
  orchestrated ? settled.cluster.serving : "monitors without a manager";

const script = shellScripts(__dirname, "kind.sh");
const RESCUE = script("rescue_admin");

/**
 * The cluster, once monitors and managers serve it. If they do not, starts those on every host and waits. This run may
 * have repaired already what separated them, so that nothing has to be started.
 * @throws Error with what still does not answer after five minutes
 */
export async function served(
  session: Session,
  { members, fsid }: CephClusterInputs,
): Promise<Look> {
  const seen = await lookOrSilence(session, members, 0);
  if (seen !== undefined && "facts" in seen && seen.facts.orchestrated) return seen;
  const online = members.filter((access) => access.offline !== true);
  await wake(session, online, fsid, ["mon", "mgr"]);
  await rescue(session, online, fsid);
  return orchestrated(session, members, 300);
}

/** The first host whose monitor can do it is enough: the resources of the others copy the files to those that need them. */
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
