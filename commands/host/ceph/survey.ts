/** Finds out whether Ceph can do without the former machines, and what the new ones give it. */
import { inspectDisk } from "#components/storage/live/disk";
import type { ClusterFacts } from "#components/storage/live/facts";
import { readClusterOrSilence } from "#components/storage/live/read-cluster";
import { requireOkToStop } from "#components/storage/live/replacement";
import { type Host, type Site, withRole } from "#inventory/site";
import { command } from "#inventory/suggest";
import { accessOf } from "#provider/access";
import type { Session } from "#provider/kind";
import { UsageError } from "../../command-line";
import { machineScript } from "../../init/script";
import { confirm } from "../../questions";
import type { SiteContext } from "../../site";
import type { Prepared } from "../machines";
import { withOffline } from "../plan";
import { chooseDisks, type ChosenDisk } from "./disks";
import {
  type CephPlan,
  cephHostsOf,
  inCeph,
  lostDataFault,
  membersOf,
  noQuorum,
  withoutBackup,
} from "./plan";

export interface CephSituation {
  readonly machines: readonly Prepared[];
  /** The former machines that still run. */
  readonly running: readonly Host[];
  /** The names of the hosts whose machine changes. */
  readonly leaving: readonly string[];
  /** Undefined if no run has created Ceph yet. */
  readonly fsid: string | undefined;
}

export interface CephSurvey {
  /** Undefined if the replacement does not concern a cluster. */
  readonly ceph?: CephPlan;
  /** Of the storage hosts, by name. */
  readonly disks: Readonly<Record<string, readonly ChosenDisk[]>>;
}

/** @param context with the new machines in the site, and the former disks @throws UsageError */
export async function surveyCeph(
  situation: CephSituation,
  context: SiteContext,
): Promise<CephSurvey> {
  const { site, session } = context;
  const { machines, running, leaving, fsid } = situation;
  const names = machines.map(({ name }) => name);
  const replaced = inCeph(site, names);
  for (const host of cephHostsOf(site).filter(({ name }) => replaced.includes(name)))
    await session.run(accessOf(host), { text: machineScript("ensure_binary python3 python3") });
  if (replaced.length === 0 || fsid === undefined)
    return { disks: await disksOf(machines, [], context) };

  context.say("Asking Ceph.");
  const formers = running.filter(({ name }) => replaced.includes(name));
  const members = [...membersOf(site), ...formers.map(accessOf)];
  const seen = await readClusterOrSilence(session, members, 0);
  const isLost =
    seen === undefined && withRole(site, "storage").every(({ name }) => names.includes(name));
  if (isLost) {
    await confirmNewCluster(context);
    return { ceph: { isNew: true, keptOsds: [] }, disks: await disksOf(machines, [], context) };
  }
  if (seen === undefined || !("facts" in seen)) throw new UsageError(noQuorum(site, fsid));

  const disks = await disksOf(machines, seen.facts.osds, context);
  const keptOsds = Object.values(disks).flatMap((own) => own.flatMap(({ osd }) => osd ?? []));
  const fault = lostDataFault(site, seen.facts, replaced, keptOsds);
  if (fault !== undefined) throw new UsageError(fault);
  await requireSpare(site, inCeph(site, leaving), formers, session);
  return { ceph: { isNew: false, keptOsds }, disks };
}

/**
 * @param running those of the leaving machines that answer
 * @throws UsageError unless Ceph says that they may stop
 */
export async function requireSpare(
  site: Site,
  leaving: readonly string[],
  running: readonly Host[],
  session: Session,
): Promise<void> {
  const members = [...membersOf(withOffline(site, leaving)), ...running.map(accessOf)];
  if (leaving.length === 0 || members.length === 0) return;
  await requireOkToStop(session, members, leaving).catch(({ message }: Error) => {
    throw new UsageError(
      `Ceph cannot spare ${leaving.join(" and ")} now: ${message.trim()}\n` +
        `Replace one host at a time, once \`${command("status")}\` shows that Ceph is healthy. If it has only one monitor or one replica, ` +
        `add the new machine under another name with \`${command("host", "add")}\`, and then remove the former one from the inventory.`,
    );
  });
}

/** @throws UsageError unless the owner agrees */
async function confirmNewCluster(context: SiteContext): Promise<void> {
  const situation = [
    "\nAll storage hosts are dead, and so is Ceph. A new one starts empty, and the volumes on its CephFS come from the backups.",
    "If a former machine can still be started, answer no. These data are not restored:",
    ...withoutBackup(context.site).map((line) => `  ${line}`),
  ].join("\n");
  if (!(await confirm(context, situation, "Create a new Ceph?")))
    throw new UsageError("Nothing was changed.");
}

async function disksOf(
  machines: readonly Prepared[],
  osds: ClusterFacts["osds"],
  context: SiteContext,
): Promise<CephSurvey["disks"]> {
  const disks: Record<string, ChosenDisk[]> = {};
  for (const host of withRole(context.site, "storage")) {
    const machine = machines.find(({ name }) => name === host.name);
    if (machine === undefined) continue;
    const situation = {
      host: host.name,
      named: machine.namedDisks,
      declared: host.disks,
      emptyBytes: machine.emptyBytes,
      osds: osds.filter((osd) => osd.machine === host.name).map(({ uuid }) => uuid),
      inspect: (path: string) => inspectDisk(context.session, accessOf(host), path),
    };
    disks[host.name] = await chooseDisks(situation, context);
  }
  return disks;
}
