import type { CephCommand } from "../../storage/live/commands";

/**
 * Without these, Ceph would copy data from one host to another while they go off and come back.
 * `nodown` and `pause`, which guides for a power-off name as well, are left out: after a start by
 * hand, no client could read or write.
 * @see docs.ceph.com, "Troubleshooting OSDs", and docs.redhat.com, "Powering down and rebooting a
 * storage cluster"
 */
const flags = ["noout", "norebalance", "nobackfill", "norecover"];

/** Make Ceph leave all data where they are, or no longer. */
export function holdCommands(hold: boolean): CephCommand[] {
  const prefix = hold ? "osd set" : "osd unset";
  return flags.map((key) => ({ to: "mon", command: { prefix, key } }));
}
