import { configurationEntries, monitorsIn } from "../../live/configuration-text";

/** The content of a ceph.conf, whatever its order and sections. */
interface Configuration {
  readonly fsids: readonly string[];
  /** Addresses of monitors. */
  readonly monitors: readonly string[];
  /** Names of all other options: "debug_ms". Their values may be secrets. */
  readonly options: readonly string[];
}

/** The correct configuration, and what else is accepted. */
export interface Wanted {
  /** As the cluster itself or its orchestrator would write it; "" if unknown. */
  readonly text: string;
  /** Addresses of storage hosts: files on other hosts name a monitor for some seconds after it has left. */
  readonly hostAddresses: readonly string[];
}

/** How this file fails to lead to the cluster, or differs from the expected one; empty if the two are equivalent. */
export function configurationFaults(text: string, fsid: string, wanted: Wanted): string[] {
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
