import { ceph, until } from "../../components/storage/live/commands";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";

/**
 * Without these, Ceph would copy data from one host to another while they go off and come back. `nodown` and `pause`, which
 * guides for a power-off name as well, are left out: after a start by hand, no client could read or write.
 * @see docs.ceph.com, "Troubleshooting OSDs", and docs.redhat.com, "Powering down and rebooting a storage cluster"
 */
const flags = ["noout", "norebalance", "nobackfill", "norecover"];

/** Monitors need a while after their hosts have started. */
const TIMEOUT_SECONDS = 600;

/** Makes Ceph leave all data where they are, or no longer. `pulumi up` takes the flags away as well. */
export async function holdData(hold: boolean, { site, session }: SiteContext): Promise<void> {
  const members = withRole(site, "storage").map(accessOf);
  if (!hold) await until(session, members, TIMEOUT_SECONDS, () => undefined);
  const prefix = hold ? "osd set" : "osd unset";
  const commands = flags.map((key) => ({ to: "mon", command: { prefix, key } }) as const);
  await ceph(session, members, commands);
}
