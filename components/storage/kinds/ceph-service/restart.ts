import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { words } from "#provider/text";
import { answering, ceph, type CephCommand, refreshDaemons } from "../../live/commands";
import { configurationEntries, monitorsIn } from "../../live/configuration-text";
import { keyStatus, restoreKey } from "../../live/daemon-key";
import type { ClusterFacts } from "../../live/facts";
import { hasDamagedStore } from "../../live/stopped-daemons";
import { wake } from "../../live/wake";
import type { CephServiceInputs } from "./resource";

/**
 * `force` skips the check whether the daemon may stop, but not the check that a majority remains.
 */
export function removal(host: string): CephCommand {
  const command = { prefix: "orch daemon rm", names: [`mon.${host}`], force: true };
  return { to: "mgr", command, timeoutSeconds: 120 };
}

type Listing = Pick<ClusterFacts, "configuration" | "hosts">;

/** Hosts whose monitor is in the monitor map, whether it runs or not. */
export function listed({ configuration, hosts }: Listing): string[] {
  const known = monitorsIn(configurationEntries(configuration));
  return hosts.filter(({ address }) => known.includes(address)).map(({ name }) => name);
}

/**
 * Hosts whose monitor was removed from the monitor map. It exits whenever it is started, but the
 * orchestrator still counts it as present.
 */
export function forgotten(facts: Listing, missing: readonly string[]): string[] {
  const known = listed(facts);
  if (known.length === 0) return [];
  return facts.hosts
    .map(({ name }) => name)
    .filter((name) => missing.includes(name) && !known.includes(name));
}

/**
 * Hosts whose monitor is to leave and does not run. The orchestrator removes nothing from a host
 * that is off, and a monitor counts towards the majority for as long as it is in the monitor map,
 * so removing the next one could break the quorum.
 */
export function dead(
  facts: Listing & Pick<ClusterFacts, "quorum">,
  staying: readonly string[],
): string[] {
  return listed(facts).filter((name) => !staying.includes(name) && !facts.quorum.includes(name));
}

/** Fact `daemons`: names of the daemons of $service that the orchestrator has placed here. */
const PLACED = `for folder in "/var/lib/ceph/$fsid/$service".*; do
  [ ! -d "$folder" ] || echo "\${folder##*/}"
done | factf daemons`;

/** Registers the keys of daemons that the monitors do not know, or know with other capabilities. */
async function registerKeys(
  session: Session,
  { members, service }: CephServiceInputs,
  access: HostAccess,
  facts: ClusterFacts,
): Promise<void> {
  const vars = { fsid: facts.fsid, service };
  const placed = words((await session.probe(access, { text: PLACED, vars })).facts["daemons"]);
  for (const daemon of placed.filter((name) => keyStatus(facts, name) !== "as made"))
    await restoreKey(session, members, access, facts.fsid, daemon);
}

/**
 * Starts the service's daemons on hosts where they are missing. The orchestrator never restarts a
 * stopped daemon, and cannot start one that is masked or unknown to the monitors. It does recreate
 * a daemon that is entirely gone from a host, once it has noticed. So a monitor that can never run
 * again is removed: cephadm keeps its data in the cluster's folder `removed`, and its replacement
 * syncs from the other monitors.
 */
export async function restart(
  session: Session,
  inputs: CephServiceInputs,
  stopped: CephServiceInputs["members"],
): Promise<void> {
  const { members, service } = inputs;
  const { facts } = await answering(session, members);
  if (service === "mon") {
    const names = stopped.map(({ host }) => host);
    const broken = await Promise.all(stopped.map((access) => hasDamagedStore(session, access)));
    const damaged = names.filter((_, i) => broken[i]);
    if (damaged.length > 0)
      session.progress(
        `recreating the monitor of ${damaged.join(", ")}, whose database is damaged`,
      );
    const lost = new Set([...forgotten(facts, names), ...damaged]);
    // On a host that never had a monitor there is nothing to remove.
    const removals = [...lost].map((host) => ({ ...removal(host), accept: [22] }));
    if (removals.length > 0) await ceph(session, members, removals, { timeoutSeconds: 400 });
  } else {
    await Promise.all(stopped.map((access) => registerKeys(session, inputs, access, facts)));
  }
  await wake(session, stopped, facts.fsid, [service]);
  await ceph(session, members, [refreshDaemons]);
}
