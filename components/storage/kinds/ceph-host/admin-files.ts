import type { HostAccess } from "#provider/access";
import type { Answer, Reader, Script, Session } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { configurationEntries, monitorsIn } from "../../live/configuration-text";
import type { ClusterView } from "../../live/read-cluster";
import { settled } from "../../live/settled";
import type { CephHostInputs } from "./resource";

const script = shellScripts(__dirname, "kind.sh");
export const READ_ADMIN_FILES: Script = { text: script("read_admin_files") };
const RECEIVE = script("receive_admin_files");

/** What the files of a host with the label "_admin" are compared with. */
export interface Known extends Wanted {
  /** SHA-256 of the administrator's key. */
  readonly key?: string | undefined;
}

/** The expected key and configuration, according to the cluster. */
export function knownOf({ facts }: ClusterView): Known {
  return {
    key: facts.clients["client.admin"]?.key,
    text: facts.configuration,
    hostAddresses: facts.hosts.map(({ address }) => address),
  };
}

/**
 * For a cluster that does not answer: the configuration that the orchestrator last distributed,
 * from its copy on the host.
 */
export async function lastKnownOnHost(
  reader: Reader,
  { access, fsid }: CephHostInputs,
): Promise<Known> {
  const text = `cat "/var/lib/ceph/$fsid/config/ceph.conf" 2>/dev/null`;
  const { stdout } = await reader.probe(access, { text, vars: { fsid } });
  return { text: stdout, hostAddresses: [] };
}

/**
 * What is wrong with the configuration and the key on a host with the label "_admin", or "in
 * place".
 */
export function describeAdminFiles(
  { labels, fsid }: CephHostInputs,
  { facts }: Answer,
  known: Known,
): string {
  if (!labels.includes("_admin")) return settled.host.adminFiles;
  const { conf, key } = facts;
  const another = key !== undefined && known.key !== undefined && key !== known.key;
  const faults = [
    ...(conf === undefined ? ["no ceph.conf"] : configurationFaults(conf, fsid, known)),
    ...(key === undefined ? ["no admin key"] : []),
    ...(another ? ["wrong admin key"] : []),
    ...rows(facts["rights"]),
  ];
  return faults.length === 0 ? settled.host.adminFiles : faults.join("; ");
}

const SEND = { text: script("send_keyring") };

/**
 * Copies the cluster's configuration to a host, with the admin key from a host that can query the
 * cluster. The orchestrator distributes both too, but compares them with what it remembers having
 * sent, not with the files on the host.
 */
export async function copyAdminFiles(
  session: Session,
  { facts: { configuration }, via }: ClusterView,
  to: HostAccess,
): Promise<void> {
  const { facts } = await session.probe(via, SEND);
  const vars = { text: configuration };
  await session.run(to, { text: RECEIVE, vars }, { stdin: facts["keyring"] ?? "" });
}

/** The content of a ceph.conf, whatever its order and sections. */
interface Configuration {
  readonly fsids: readonly string[];
  /** Addresses of monitors. */
  readonly monitors: readonly string[];
  /** Names of all other options: "debug_ms". Their values may be secrets. */
  readonly options: readonly string[];
}

/** The correct configuration, and what else is accepted. */
interface Wanted {
  /** As the cluster itself or its orchestrator would write it; "" if unknown. */
  readonly text: string;
  /**
   * Addresses of storage hosts: files on other hosts name a monitor for some seconds after it has
   * left.
   */
  readonly hostAddresses: readonly string[];
}

/**
 * How this file fails to lead to the cluster, or differs from the expected one; empty if the two
 * are equivalent.
 */
function configurationFaults(text: string, fsid: string, wanted: Wanted): string[] {
  const { fsids, monitors, options } = parse(text);
  if (fsids.length === 0 || fsids.some((other) => other !== fsid))
    return ["ceph.conf of another cluster"];
  const right = parse(wanted.text);
  if (right.monitors.length === 0) return [];
  const unknownMonitors = monitors.filter(
    (address) => !right.monitors.includes(address) && !wanted.hostAddresses.includes(address),
  );
  const own = options.filter((name) => !right.options.includes(name));
  // Some of the monitors are enough: the orchestrator adds a new one's address on its next round.
  const finds = monitors.some((address) => right.monitors.includes(address));
  return [
    ...(unknownMonitors.length > 0
      ? [`ceph.conf names unknown monitors: ${unknownMonitors.join(", ")}`]
      : []),
    ...(finds || unknownMonitors.length > 0 ? [] : ["ceph.conf names no current monitor"]),
    ...(own.length > 0 ? [`ceph.conf also sets ${own.join(", ")}`] : []),
  ];
}

function parse(text: string): Configuration {
  const entries = configurationEntries(text);
  return {
    fsids: entries.filter(([name]) => name === "fsid").map(([, value]) => value),
    monitors: monitorsIn(entries),
    options: entries.map(([name]) => name).filter((name) => name !== "fsid" && name !== "mon_host"),
  };
}
