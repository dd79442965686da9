import { setTimeout as sleep } from "node:timers/promises";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import {
  answering,
  ceph,
  type CephCommand,
  orchestrated,
  refreshDaemons,
  until,
} from "../../live/commands";
import { drainRefusal, factsForDrain } from "../../live/drain";
import type { ClusterFacts, OsdFacts } from "../../live/facts";
import { purgeAfterRecovery } from "../../live/purge";
import { readCluster, type Members } from "../../live/read-cluster";
import type { CephHostInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const CLEAN = script("clean_host");

/**
 * Removes a host from the cluster: its daemons move to where their services' specifications say,
 * then the host is removed and cleaned.
 * @throws Error while it has OSDs; OfflineError for an offline host, which is removed but cannot be
 * cleaned
 */
export async function leave(
  session: Session,
  { access, members, fsid }: CephHostInputs,
  also: CephCommand,
): Promise<void> {
  const hostname = access.host;
  const others = members.filter((member) => member.host !== hostname);
  const cluster = await readCluster(session, others);
  const seen = cluster && (await orchestrated(session, others));
  if (seen?.facts.hosts.some(({ name }) => name === hostname) === true) {
    const offline = access.offline === true;
    if (offline) await purgeOfflineOsds(session, others, hostname);
    else await drainHost(session, others, hostname, seen.facts);
    await ceph(
      session,
      others,
      [
        {
          to: "mgr",
          command: {
            prefix: "orch host rm",
            hostname,
            ...(offline ? { offline, force: true } : {}),
          },
          // Refused until the orchestrator rescans the host: until then, it may still count a
          // daemon there, or consider a dead host alive.
          retrySeconds: 300,
          timeoutSeconds: 120,
        },
        also,
      ],
      { timeoutSeconds: 600 },
    );
    await failOverIfCrashed(session, others, hostname);
  }
  await session.run(access, { text: CLEAN, vars: { fsid } }, { timeoutSeconds: 300 });
}

/** Moves the daemons of a host elsewhere. @throws Error while it has OSDs */
async function drainHost(
  session: Session,
  others: Members,
  hostname: string,
  { osds }: ClusterFacts,
): Promise<void> {
  const left = osds.filter(({ host }) => host === hostname);
  if (left.length > 0) {
    const names = left.map(({ id }) => `osd.${id}`).join(", ");
    const disks = `hosts.${hostname}.disks`;
    throw new Error(
      `${hostname} still has ${names}, which Croft does not manage: add its disk to ${disks} and run \`npx croft up\`, ` +
        "which adopts it; then remove the disk again, and its data is moved to other hosts first",
    );
  }
  await ceph(session, others, [
    { to: "mgr", command: { prefix: "orch host drain", hostname }, timeoutSeconds: 120 },
  ]);
  await until(session, others, 300, ({ quorum, managers }) => {
    if (quorum.includes(hostname)) return `removing the monitor of ${hostname}`;
    const manager = managers.some((name) => name.startsWith(`${hostname}.`));
    return manager ? `removing the manager of ${hostname}` : undefined;
  });
}

/** Longer than the orchestrator takes to scan its hosts, and Ceph to report the result. */
const CRASH_REPORT_MILLISECONDS = 10_000;

/**
 * If a host is removed while the orchestrator is scanning its hosts, the module crashes: "Module
 * 'cephadm' has failed: 'node4'" (seen with 18.2.7). A failover to the next manager restarts it.
 */
async function failOverIfCrashed(
  session: Session,
  members: Members,
  hostname: string,
): Promise<void> {
  await sleep(CRASH_REPORT_MILLISECONDS, undefined, { signal: session.signal });
  const { facts } = await answering(session, members);
  if (!orchestratorCrashed(facts, hostname)) return;
  session.progress(`the orchestrator crashed while removing ${hostname}: failing over`);
  await ceph(session, members, [{ to: "mon", command: { prefix: "mgr fail" } }]);
  await until(session, members, 180, (now) =>
    now.orchestrated && !orchestratorCrashed(now, hostname)
      ? undefined
      : "waiting for the next manager",
  );
}

/**
 * Whether the orchestrator has crashed because of this host, and of nothing else: a failover would
 * hide other faults.
 */
export function orchestratorCrashed({ health }: ClusterFacts, hostname: string): boolean {
  const message = health.checks["MGR_MODULE_ERROR"] ?? "";
  return message.includes("'cephadm' has failed") && message.endsWith(`'${hostname}'`);
}

function osdsOn(hostname: string, { osds }: ClusterFacts): OsdFacts[] {
  return osds.filter(({ machine }) => machine === hostname);
}

/**
 * Why a host that was removed while it was declared offline cannot be purged; undefined if it can.
 */
export function purgeRefusal(facts: ClusterFacts, hostname: string): string | undefined {
  const osds = osdsOn(hostname, facts);
  const running = osds.find(({ up }) => up);
  if (running !== undefined)
    return (
      `${hostname} was removed while declared offline, but its osd.${running.id} is running: switch the host off, or add ` +
      "it again without `state: offline`, run `npx croft up`, and remove it then"
    );
  return osds.length === 0 ? undefined : drainRefusal(facts, osds);
}

/**
 * Takes the OSDs of a host that is off and will not return out of the cluster.
 * @throws Error if the host is running, its data has nowhere to go, or the copies are not complete
 * within four hours
 */
export async function purgeOfflineOsds(
  session: Session,
  members: Members,
  hostname: string,
): Promise<void> {
  const facts = await factsForDrain(session, members, ({ machine }) => machine === hostname);
  const refusal = purgeRefusal(facts, hostname);
  if (refusal !== undefined) throw new Error(refusal);
  const ids = osdsOn(hostname, facts).map(({ id }) => id);
  if (ids.length > 0) {
    const out = { prefix: "osd out", ids: ids.map(String) };
    await ceph(session, members, [{ to: "mon", command: out }]);
    await purgeAfterRecovery(session, members, hostname, ids, 4 * 3600);
  }
  await ceph(session, members, [refreshDaemons]);
}
