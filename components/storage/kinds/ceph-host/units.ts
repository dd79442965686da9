import type { Answer, Script, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows, words } from "#provider/text";
import { answering, ceph, type CephCommand, until } from "../../live/commands";
import { hasKey } from "../../live/daemon-key";
import type { ClusterFacts } from "../../live/facts";
import { settled } from "../../live/settled";
import type { CephHostInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
const READ = script("read_units");
const ENABLE = script("enable_units");
const AWAIT = script("await_daemon");

export function readUnits(fsid: string): Script {
  return { text: READ, vars: { fsid } };
}

export function awaiting(fsid: string, daemon: string): Script {
  return { text: AWAIT, vars: { fsid, daemon } };
}

export function enabling(fsid: string): Script {
  return { text: ENABLE, vars: { fsid } };
}

/**
 * Enables all of Ceph's units, but starts none: other resources show whether they run. If files are
 * missing, the orchestrator recreates them by redeploying the daemon, which interrupts it for a
 * moment and keeps its data.
 */
export async function enableUnits(session: Session, host: HostUnits): Promise<void> {
  const { access, fsid } = host;
  const { lost, any } = (await session.run(access, enabling(fsid))).facts;
  if (lost === undefined && any === undefined) return;
  const daemons = any === undefined ? words(lost) : await oneOf(session, host, words(any));
  for (const daemon of daemons) await redeploy(session, host, daemon);
  await session.run(access, enabling(fsid));
}

type HostUnits = Pick<CephHostInputs, "access" | "members" | "fsid">;

/**
 * Picks one daemon that can be redeployed, which a purged OSD cannot. If none can, the units come
 * with the next daemon that is deployed.
 */
async function oneOf(session: Session, { members }: HostUnits, daemons: readonly string[]) {
  const { facts } = await answering(session, members);
  return daemons.filter((daemon) => hasKey(facts, daemon)).slice(-1);
}

async function redeploy(session: Session, { access, members, fsid }: HostUnits, daemon: string) {
  session.progress(`files are missing on ${access.host}: redeploying ${daemon}`);
  const served = serves(daemon, (await answering(session, members)).facts);
  await ceph(session, members, [
    ...managing(daemon),
    {
      to: "mgr",
      command: { prefix: "orch daemon redeploy", name: daemon },
      retrySeconds: 60,
    },
  ]);
  await session.run(access, awaiting(fsid, daemon), { timeoutSeconds: 420 });
  if (!served) return;
  await until(
    session,
    members,
    120,
    (now) => (serves(daemon, now) ? undefined : `waiting for ${daemon} to come back`),
    () => [{ on: [access], daemons: daemon }],
  );
}

/**
 * The orchestrator ignores the daemons of a service that somebody has set to unmanaged, and the
 * resource that would undo that comes after all hosts. Croft's OSDs belong to no service.
 */
function managing(daemon: string): CephCommand[] {
  const service = /^(?:mon|mgr|(?:mds|rgw)(?:\..+)?(?=\.[^.]+\.[^.]+$))/.exec(daemon)?.[0];
  return service === undefined
    ? []
    : [{ to: "mgr", command: { prefix: "orch set-managed", service_name: service } }];
}

/**
 * Whether the cluster sees this OSD or monitor as up; true for other daemons, which have standbys.
 */
function serves(daemon: string, { osds, quorum }: ClusterFacts): boolean {
  const name = daemon.slice("osd.".length);
  if (daemon.startsWith("osd.")) return osds.some(({ id, up }) => String(id) === name && up);
  return !daemon.startsWith("mon.") || quorum.includes(name);
}

/** What keeps Ceph's units from starting at the next boot, or "enabled". */
export function describeUnits({ facts }: Answer): string {
  return rows(facts["units"]).join(", ") || settled.host.units;
}
