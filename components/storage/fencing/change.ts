import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { readyControlPlane } from "../../kubernetes/live/membership/members";
import type { Members } from "../live/read-cluster";
import { fencingCommand, fencingFolder } from "./places";

/** What it takes to read and change the fence of one node. */
export interface FenceAccess {
  /** The node's, in the mesh. */
  readonly address: string;
  /** Except the node itself, which may have missed updates. */
  readonly controlPlanes: readonly HostAccess[];
  readonly members: Members;
}

const text = `cd ${fencingFolder} && ${fencingCommand} "$action" "$node" "$address"`;

/**
 * @param action `hold` fences the node, `unblock` lets it mount again, and `admit` lets pods run on
 * it
 */
export async function changeFence(
  session: Session,
  { address, controlPlanes }: FenceAccess,
  action: "hold" | "unblock" | "admit",
  node: string,
): Promise<void> {
  const through = await readyControlPlane(session, controlPlanes);
  await session.run(through, { text, vars: { action, node, address } });
}
