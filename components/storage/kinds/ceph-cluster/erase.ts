import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { READ_DISK, parseDisk } from "../../live/disk";
import { clearClusterCache } from "../../live/read-cluster";
import { bootstrapRecord } from "../../live/session";
import type { CephClusterInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh", { BOOTSTRAP_RECORD: bootstrapRecord });
const REMOVE = script("remove_cluster");
const EMPTY = script("empty_disk");

/**
 * Destroys a cluster: all daemons on all hosts, then the disks with this cluster's label, and no others.
 * @throws Error if the inventory does not allow it
 */
export async function erase(session: Session, inputs: CephClusterInputs): Promise<void> {
  const { name, fsid, members, disks } = inputs;
  if (!inputs.erase)
    throw new Error(
      `destroying the Ceph cluster of ${name} loses all its data; to allow that, add ${name} to ` +
        "storage.erase in the inventory, run `npx croft up`, then destroy again",
    );
  clearClusterCache();
  await Promise.all(
    members.map(async (access) => {
      session.progress(`removing daemons from ${access.host}`);
      await session.run(access, { text: REMOVE, vars: { fsid } }, { timeoutSeconds: 600 });
      for (const disk of disks[access.host] ?? []) {
        const { stdout } = await session.probe(access, { text: READ_DISK, vars: { disk } });
        const { real, holds, fsid: owner } = parseDisk(stdout);
        if (holds !== "bluestore" || owner !== fsid || real === undefined) continue;
        await session.run(access, { text: EMPTY, vars: { real } });
      }
    }),
  );
}
