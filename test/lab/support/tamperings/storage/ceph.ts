import { row } from "../../tampering";

export const nodes = ["node1", "node2", "node3"];

/**
 * A shell text with commands for Ceph. Hosts have no `ceph` of their own: it comes with the
 * container that the daemons use.
 */
export const ceph = (...commands: readonly string[]) =>
  `timeout 120 cephadm shell -- bash -ec '${commands.join(" && ")}' >/dev/null 2>&1`;

/** For such a text: the number of node3's only OSD. */
export const osdOfNode3 = "$(ceph osd ls-tree node3 | head -n 1)";

/** For a shell text: a host's loaded units. @param pattern of their names */
export const unitsLike = (pattern: string) =>
  `$(systemctl list-units --plain --no-legend '${pattern}' | cut -d' ' -f1)`;

/** A shell text that stops a host's daemons. @param pattern of their units' names */
export const stopUnits = (pattern: string) => `systemctl stop ${unitsLike(pattern)}`;

/**
 * A shell text that stops a host's daemons, and keeps them from being started.
 * @param pattern of their units' names
 */
export const maskUnits = (pattern: string) =>
  `systemctl --quiet mask --now ${unitsLike(pattern)}; sleep 3`;

/** Without its key on a host, the orchestrator can neither show nor repair anything there. */
export const orchestrator = "the orchestrator's way to its hosts";

export const cluster = "croft:storage:CephCluster";
export const osd = "croft:storage:CephOsd";
export const mount = "croft:storage:CephMount";
export const storageHost = "croft:storage:CephHost";
/** Each host's mount, which does not answer. */
export const everyMount = nodes.map((node) => row(mount, `storage-home-${node}`, "mounted"));
/** The name of node3's only OSD. */
export const disk3 = "storage-node3.croft-node3-disk0";
