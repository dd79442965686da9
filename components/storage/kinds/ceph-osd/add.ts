import { stringify } from "yaml";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { words } from "#provider/text";
import { ceph, type CephCommand } from "../../live/commands";
import type { DiskFacts } from "../../live/disk";
import type { ClusterFacts } from "../../live/facts";
import type { CephOsdInputs } from "./resource";

/**
 * Makes a device an OSD that belongs to no service.
 *
 * Unless the command names a service that exists, Ceph 20 stores one for the device. That would
 * race the command with an OSD on LVM, and later take any empty disk that gets the device's name.
 * So an unmanaged service exists meanwhile. It cannot stay: the orchestrator neither redeploys the
 * daemons of such a service nor updates their list of monitors.
 *
 * @param device its current name and not the stable path: the orchestrator splits its argument at
 * every colon. The daemon finds its disk again by the label on it.
 * @see `create_osds` in Ceph's mgr/cephadm/module.py
 */
export function addCommands(
  host: string,
  device: string,
  { versions }: Pick<ClusterFacts, "versions">,
): CephCommand[] {
  const add = (more: string): CephCommand => ({
    to: "mgr",
    command: {
      prefix: "orch daemon add osd",
      svc_arg: `${host}:data_devices=${device}${more}`,
      method: "raw",
    },
    // Refused until the orchestrator has scanned the disks of a new host.
    retrySeconds: 120,
    // It reports success but does nothing if it has not scanned the host's daemons yet (no output),
    // or the disk since its manager was replaced ("Created no osd(s)").
    doneText: "Created osd(s)",
    timeoutSeconds: 240,
  });
  if (Object.keys(versions).every((version) => parseInt(version, 10) < 19)) return [add("")];
  const input = stringify(
    {
      service_type: "osd",
      service_id: "croft",
      unmanaged: true,
      placement: { host_pattern: host },
      spec: { data_devices: { paths: [device] }, method: "raw" },
    },
    { version: "1.1" },
  );
  const retried = { to: "mgr", retrySeconds: 60 } as const;
  const named = add(",service_id=croft");
  return [
    { ...retried, command: { prefix: "orch apply" }, input },
    // The orchestrator would judge the disk by a list that may be half an hour old. Croft has just
    // read the disk, and ceph-volume does so again.
    { ...named, command: { ...named.command, skip_validation: true } },
    { ...retried, command: { prefix: "orch rm", service_name: "osd.croft", force: true } },
  ];
}

const script = shellScripts(__dirname, "kind.sh");
const LEFTOVERS = script("read_leftovers");
const REMOVE = script("remove_leftovers");

/**
 * Removes the daemon of this disk's former OSD, if that was removed only from the cluster
 * (`ceph osd purge`, or its host was dead). The next OSD gets the same number, and the orchestrator
 * would leave it to the old daemon, whose key is no longer valid. Must run before the next OSD
 * exists, whose key would be removed with the daemon.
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
