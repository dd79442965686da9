import type { HostAccess } from "#provider/access";
import { sameValue } from "#provider/grpc/detailed-diff";
import type { Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { grantCommand } from "./client-files";
import { ceph } from "./commands";
import type { ClusterFacts } from "./facts";
import type { Members } from "./read-cluster";

/**
 * Capabilities of a daemon, by its type. Monitors share one key, which they do not list.
 * @see cephadm, its services
 */
const CAPS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  osd: { mgr: "allow profile osd", mon: "allow profile osd", osd: "allow *" },
  mgr: { mds: "allow *", mon: "profile mgr", osd: "allow *" },
  mds: { mds: "allow", mon: "profile mds", osd: "allow rw tag cephfs *=*" },
  rgw: { mgr: "allow rw", mon: "allow *", osd: "allow rwx tag rgw *=*" },
};

/** The name under which the monitors know a daemon: a gateway is a client to them. */
function entityOf(daemon: string): string {
  return daemon.startsWith("rgw.") ? `client.${daemon}` : daemon;
}

function capsOf(daemon: string): Readonly<Record<string, string>> {
  return CAPS[daemon.slice(0, daemon.indexOf("."))] ?? {};
}

/** Whether the orchestrator can recreate the daemon's keyring. */
export function hasKey({ clients }: Pick<ClusterFacts, "clients">, daemon: string): boolean {
  return daemon.startsWith("mon.") || entityOf(daemon) in clients;
}

/**
 * The status of a daemon's key at the monitors. If they do not know it, the daemon keeps running
 * but cannot restart.
 * @param daemon "osd.1", "mgr.node1.abcdef" @returns "as made", or the difference
 */
export function keyStatus({ clients }: Pick<ClusterFacts, "clients">, daemon: string): string {
  const known = clients[entityOf(daemon)];
  if (known === undefined) return "unknown to the monitors";
  if (sameValue(known.caps, capsOf(daemon))) return "as made";
  const rights = Object.entries(known.caps).map((entry) => entry.join(" "));
  return `caps ${rights.join(", ") || "none"}`;
}

const script = shellScripts(__dirname, "daemons.sh");
const KEY = script("read_daemon_key");

/**
 * Registers the daemon's own key with the monitors.
 * @param access its host
 * @throws Error if the host no longer has the key
 */
export async function restoreKey(
  session: Session,
  members: Members,
  access: HostAccess,
  fsid: string,
  daemon: string,
): Promise<void> {
  const { stdout } = await session.run(access, { text: KEY, vars: { fsid, daemon } });
  const key = stdout.trim();
  if (key === "") throw new Error(`${access.host} no longer has the key of ${daemon}`);
  await ceph(session, members, [grantCommand(entityOf(daemon), key, capsOf(daemon))]);
}
