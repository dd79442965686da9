import { holdCommands } from "../../components/addons/power";
import { ceph, until } from "../../components/storage";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";

/** Monitors need a while after their hosts have started. */
const TIMEOUT_SECONDS = 600;

/** Makes Ceph leave all data where they are, or no longer. `pulumi up` takes the flags away as well. */
export async function holdData(hold: boolean, { site, session }: SiteContext): Promise<void> {
  const members = withRole(site, "storage").map(accessOf);
  if (!hold) await until(session, members, TIMEOUT_SECONDS, () => undefined);
  await ceph(session, members, holdCommands(hold));
}
