import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { orchestrated } from "../../live/commands";
import type { CephHostInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const REMOVE = script("remove_former_daemons");

/**
 * Removes the daemons of a host that was taken out of the cluster while it was off. The
 * orchestrator would count them as its own, but the cluster has forgotten them, so they never run
 * again. OSDs stay, since they may hold data.
 */
export async function clearFormerDaemons(
  session: Session,
  { access, members }: Pick<CephHostInputs, "access" | "members">,
): Promise<void> {
  const { facts } = await orchestrated(session, members);
  const known = facts.hosts.some(({ name }) => name === access.host);
  if (known || facts.quorum.includes(access.host)) return;
  await session.run(access, { text: REMOVE, vars: { fsid: facts.fsid } });
}
