/** What a replacement changes in Ceph besides the runs of Pulumi. Each step can be repeated. */
import { changeFence } from "#components/storage/fencing/change";
import { fenceAccessOf } from "#components/storage/fencing/plan";
import { counted } from "#components/common/units";
import { abandonMount } from "#components/storage/kinds/ceph-mount/kind";
import { until } from "#components/storage/live/commands";
import { outagesOf } from "#components/storage/live/health";
import { markReplaced, purgeReplaced } from "#components/storage/live/replacement";
import { mountingHosts } from "#inventory/site";
import { accessOf } from "#provider/access";
import { UsageError } from "../../command-line";
import type { CommandContext } from "../../run";
import { type SiteContext, withSession } from "../../site";
import { siteOfStack } from "../../stack-site";
import type { Replacement } from "../journal";
import { replacesCluster, withOffline } from "../plan";
import { inCeph, membersOf } from "./plan";

/** A standby takes over from the metadata server of a lost host within about a minute. */
const FAILOVER_SECONDS = 180;
const PROGRESS_SECONDS = 15;

/** Ends the mounts of the lost CephFS on the hosts that stay. */
export async function abandonMounts({ formers }: Replacement, { site, session, say }: SiteContext) {
  const { name: filesystem, mountPoint } = site.storage!.filesystem;
  for (const host of mountingHosts(site.hosts)) {
    if (host.state !== "present" || formers.some(({ name }) => name === host.name)) continue;
    say(`Unmounting the lost CephFS on ${host.name}, which restarts its containers.`);
    await abandonMount(session, { access: accessOf(host), filesystem, mountPoint });
  }
}

/**
 * Keeps the former machines from the CephFS, so that their pods start elsewhere, and takes their
 * OSDs out.
 */
export async function fenceFormers(
  { formers, dead, running, ceph }: Replacement,
  { site: declared, session, say }: SiteContext,
): Promise<void> {
  if (ceph === undefined || ceph.isNew) return;
  const leaving = [...dead, ...running];
  const site = withOffline(declared, leaving);
  // Where the machine stays, it may be the only one with the admin key.
  const members = [
    ...membersOf(site),
    ...membersOf(declared).filter(({ host }) => leaving.includes(host)),
  ];
  const names = inCeph(
    site,
    formers.map(({ name }) => name),
  );
  say(`Fencing the former ${names.join(" and ")}.`);
  await markReplaced(session, members, names, ceph.keptOsds);
  // A fence needs the API and the CephFS. Without them, no pod could move, and the new keys of the
  // mesh cut the machine off.
  if (replacesCluster(site, formers)) return;
  const serves = await until(
    session,
    members,
    FAILOVER_SECONDS,
    (facts) => outagesOf(facts)[0],
  ).then(
    () => true,
    () => false,
  );
  for (const host of site.hosts.filter(({ name }) => serves && leaving.includes(name))) {
    const fence = fenceAccessOf(site, host);
    if (fence !== undefined) await changeFence(session, fence, "hold", host.name);
  }
}

/** Shows Ceph's recovery until it has ended, and then purges the former OSDs. @throws UsageError */
export async function finishRecovery(
  { formers, ceph }: Replacement,
  stack: string,
  context: CommandContext,
): Promise<void> {
  if (ceph === undefined || ceph.isNew) return;
  const { env, say } = context;
  const site = siteOfStack(stack, context);
  const names = inCeph(
    site,
    formers.map(({ name }) => name),
  );
  say(
    "\nWaiting until Ceph has all its replicas again. The site works meanwhile; if you interrupt this, run it again later.",
  );
  let shownAt = 0;
  const show = (text: string) => {
    if (Date.now() - shownAt < PROGRESS_SECONDS * 1000) return;
    shownAt = Date.now();
    say(`  ${text}`);
  };
  const purged = await withSession(
    env,
    (session) => purgeReplaced(session, membersOf(site), names),
    show,
  ).catch(({ message }: Error) => {
    throw new UsageError(
      `${message.trim()}\nThe former OSDs are not purged, so keep their disks. Remove the cause, and run this command again.`,
    );
  });
  say(
    `Ceph has recovered${purged > 0 ? `, and has purged ${counted(purged, "former OSD")}` : ""}.`,
  );
}
