import { backupConstants } from "../../components/data/backups/live/places";
import type { HostBackupPlan } from "../../components/data/backups/plan";
import {
  archivesOf,
  chosen,
  lastOf,
  lastWithSnapshot,
  type ReadableArchive,
  TIMEOUT_SECONDS,
} from "../../components/data/recovery/archives";
import { readerVars } from "../../components/data/recovery/readers";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";

const script = shellScripts(__dirname, "cluster.sh", {
  ...nodeConstants,
  ...backupConstants,
  FETCHED: `${backupConstants.BACKUP_HOME}/restoring-cluster`,
});
const FETCH = script("fetch_snapshot");
const STOP = script("stop_control_plane");
const START = script("start_cluster");
const RESTART = script("restart_watchers");

/**
 * Restores the cluster on the one control plane that has its snapshot. `pulumi up` then rejoins the
 * others.
 */
export async function restoreCluster(
  { stack, at, yes }: { readonly stack: string; readonly at?: string; readonly yes: boolean },
  plans: readonly HostBackupPlan[],
  context: SiteContext,
): Promise<boolean> {
  const { site, session, say } = context;
  const plan = plans.find(({ cluster }) => cluster);
  if (plan === undefined) throw new UsageError(`${stack} has no cluster`);
  const { host } = plan;
  const archive = await newestSnapshot(plan, at, context);
  const members = withRole(site, "control-plane").filter(({ state }) => state === "present");
  say(`The cluster goes back to ${archive.time}: what was changed in it since then is lost.`);
  say(`  It stops on ${members.map(({ name }) => name).join(", ")}, and starts on ${host.name}.`);
  say("  On every node, the kubelet and all containers with a token for the API restart.");
  say("  What etcd has now is kept in /var/lib/etcd.before-restore.");
  if (!yes && !(await agreed(context, "restore it"))) return false;
  const vars = { ...readerVars(archive.by), archive: archive.name };
  const options = { timeoutSeconds: TIMEOUT_SECONDS };
  await session.run(accessOf(host), { text: FETCH, vars }, options).catch(({ message }: Error) => {
    throw new Error(
      `${message.trim()}\nNothing was stopped. If the backup of ${archive.time} is damaged, --at takes an earlier one.`,
    );
  });
  // Stop all of them first: the members with the newer data would have quorum.
  await Promise.all(members.map((member) => session.run(accessOf(member), { text: STOP })));
  await session.run(accessOf(host), { text: START, vars }, options);
  const restarted = await restartWatchers(context);
  say(`The cluster is back on ${host.name}. Run \`npx croft up\` now: the others join it again.`);
  return restarted;
}

/** @param at as for `chosen` @throws UsageError if no such backup has a snapshot */
async function newestSnapshot(
  plan: HostBackupPlan,
  at: string | undefined,
  context: SiteContext,
): Promise<ReadableArchive> {
  const { host } = plan;
  const all = await archivesOf(plan, context);
  const newest = chosen(host.name, all, at);
  const candidates = all.filter((archive) => lastOf([archive], at));
  const last = await lastWithSnapshot(newest.by, candidates, context);
  const found = candidates.find(({ name }) => name === last);
  if (found === undefined)
    throw new UsageError(
      at === undefined
        ? `no backup of ${host.name} has a snapshot of the cluster`
        : `no backup of ${at} has a snapshot of the cluster; leave out --at for the newest that has one`,
    );
  if (found !== newest)
    context.say(`The backups after ${found.time} have no snapshot of the cluster.`);
  return found;
}

/** A failure on one node does not stop the others. @returns whether all succeeded */
async function restartWatchers({ site, session, say }: SiteContext): Promise<boolean> {
  const nodes = new Set([...withRole(site, "control-plane"), ...withRole(site, "worker")]);
  const present = [...nodes].filter(({ state }) => state === "present");
  const done = await Promise.all(
    present.map(async (node) => {
      const vars = { control_plane: node.roles.includes("control-plane") ? "yes" : "no" };
      try {
        await session.run(accessOf(node), { text: RESTART, vars });
        return true;
      } catch (error) {
        say(
          `${node.name} may see no changes of the cluster; reboot it. ${(error as Error).message.trim()}`,
        );
        return false;
      }
    }),
  );
  return done.every(Boolean);
}
