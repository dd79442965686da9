import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { words } from "#provider/text";
import { ceph } from "../../live/commands";
import type { DiskFacts } from "../../live/disk";
import type { CephOsdInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const LEFTOVERS = script("read_leftovers");
const REMOVE = script("remove_leftovers");

/**
 * Removes the daemon of this disk's former OSD, if that was removed only from the cluster (`ceph osd purge`, or its host
 * was dead). The next OSD gets the same number, and the orchestrator would leave it to the old daemon, whose key is no
 * longer valid. Must run before the next OSD exists, whose key would be removed with the daemon.
 */
export async function clearLeftovers(
  session: Session,
  { access, members, fsid }: CephOsdInputs,
  { real = "", osd = "" }: DiskFacts,
): Promise<void> {
  const script = { text: LEFTOVERS, vars: { fsid, real, uuid: osd } };
  const names = words((await session.probe(access, script)).facts["leftovers"]);
  if (names.length === 0) return;
  session.progress(`removing ${names.join(", ")}, whose OSD is gone`);
  const command = { prefix: "orch daemon rm", names, force: true };
  // Refused for a daemon that the orchestrator does not know.
  await ceph(session, members, [{ to: "mgr", command, accept: [2, 22], timeoutSeconds: 120 }]);
  await session.run(access, { text: REMOVE, vars: { fsid, names: names.join(" ") } });
}
