import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { readyControlPlane } from "../membership/members";
import { stopScriptSeconds } from "../pods/stopping";
import { nodeConstants } from "../shell";

const script = shellScripts(__dirname, "drain.sh", nodeConstants);

const SCRIPTS = {
  /** Cordons the node and evicts its pods. */
  drain: script("move_pods"),
  /** Uncordons the node. */
  admit: script("admit_pods"),
  /** Uncordons a node that is shutting down, once the cluster has marked it not ready. */
  release: script("release_node"),
};

/**
 * Drains or uncordons a node.
 * @param controlPlanes those that may be asked
 * @throws Error with kubectl's message if a pod cannot be evicted
 */
export async function changeNode(
  session: Session,
  controlPlanes: readonly HostAccess[],
  what: keyof typeof SCRIPTS,
  node: string,
): Promise<void> {
  const through = await readyControlPlane(session, controlPlanes);
  await session.run(
    through,
    { text: SCRIPTS[what], vars: { node } },
    { timeoutSeconds: stopScriptSeconds },
  );
}
