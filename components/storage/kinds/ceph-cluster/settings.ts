import type { CephCommand } from "../../live/commands";
import type { OrchestratorFacts, PoolFacts } from "../../live/facts";
import { setPool } from "../../live/pools";
import type { CephClusterInputs } from "./resource";
import { settled } from "../../live/settled";

/**
 * Splits "osd/host:node1/osd_memory_target" into its section, with the mask, and the option's name.
 * Names of options of manager modules contain slashes themselves: "mgr/mgr/cephadm/ssh_user".
 */
export function splitOption(key: string): { who: string; name: string } {
  const ofModule = key.indexOf("/mgr/");
  const at = ofModule > 0 ? ofModule : key.lastIndexOf("/");
  return { who: key.slice(0, at), name: key.slice(at + 1) };
}

/** Ceph 18 stores such an option only if it is forced to. It takes effect with the upgrade. */
const isUnknownToCeph18 = (key: string) => key.endsWith("/stray_daemon_check_interval");

/**
 * Changes one set of options into another: sets what is new or differs, and resets what is gone to
 * its default.
 */
export function configCommands(
  olds: Readonly<Record<string, string>>,
  news: Readonly<Record<string, string>>,
): CephCommand[] {
  const gone = Object.keys(olds).filter((key) => news[key] === undefined);
  const set = Object.entries(news).filter(([key, value]) => olds[key] !== value);
  return [
    ...gone.map((key): CephCommand => {
      return { to: "mon", command: { prefix: "config rm", ...splitOption(key) } };
    }),
    ...set.map(([key, value]): CephCommand => {
      const force = isUnknownToCeph18(key) ? { force: true } : {};
      return { to: "mon", command: { prefix: "config set", ...splitOption(key), value, ...force } };
    }),
  ];
}

/**
 * Flags of `ceph osd set`, without those that Ceph itself keeps set. Each of them, if forgotten
 * after maintenance, prevents the cluster from repairing itself, or from noticing that it should.
 * @see docs.ceph.com, "Health checks", OSDMAP_FLAGS
 */
const maintenance = [
  "noup",
  "nodown",
  "noin",
  "noout",
  "nobackfill",
  "norebalance",
  "norecover",
  "noscrub",
  "nodeep-scrub",
  "nosnaptrim",
  "pauserd",
  "pausewr",
];

/** @param flags of the OSD map; Ceph sets none of a single host or OSD ("noout node3") by itself */
export function maintenanceFlags(flags: readonly string[]): string[] {
  return [
    ...maintenance.filter((flag) => flags.includes(flag)),
    ...flags.filter((flag) => flag.includes(" ")),
  ];
}

/** Changes one set of flags into another. One flag, "pause", pauses both reads and writes. */
export function flagCommands(olds: readonly string[], news: readonly string[] = []): CephCommand[] {
  const without = (some: readonly string[], others: readonly string[]) => [
    ...new Set(
      some
        .filter((flag) => !others.includes(flag))
        .map((flag) => (flag.startsWith("pause") ? "pause" : flag)),
    ),
  ];
  const command = (verb: "set" | "unset", key: string): CephCommand => {
    const [flag, who] = key.split(" ");
    if (who === undefined) return { to: "mon", command: { prefix: `osd ${verb}`, key } };
    return { to: "mon", command: { prefix: `osd ${verb}-group`, flags: flag, who: [who] } };
  };
  return [
    ...without(olds, news).map((key) => command("unset", key)),
    ...without(news, olds).map((key) => command("set", key)),
  ];
}

/**
 * The effective options: those declared, and settings of the same options for fewer or more
 * daemons.
 */
export function effectiveConfig(
  declared: Readonly<Record<string, string>>,
  live: Readonly<Record<string, string>>,
): Record<string, string> {
  const names = new Set(Object.keys(declared).map((key) => splitOption(key).name));
  const overrides = Object.entries(live).filter(([key]) => names.has(splitOption(key).name));
  const own = Object.keys(declared).map((key) => [key, live[key] ?? "(default)"] as const);
  return Object.fromEntries([...overrides, ...own]);
}

/** "cephadm" if it is set up as Croft does it; otherwise a description of what differs. */
export function describeOrchestrator(facts: OrchestratorFacts): string {
  const { backend, enabled, paused, user, ownConfiguration } = facts;
  return [
    backend === "" ? "none" : backend,
    ...(enabled ? [] : ["module not enabled"]),
    ...(paused ? ["paused"] : []),
    ...(user === "root" ? [] : [`logging in as ${user}`]),
    ...(ownConfiguration ? ["custom SSH configuration"] : []),
  ].join(", ");
}

/**
 * A manager restarts when its list of modules changes, and takes some seconds to serve a new one.
 */
const retried = { to: "mgr", retrySeconds: 60 } as const;

/** Sets the orchestrator up as `describeOrchestrator` expects it. */
export function orchestratorCommands(facts: OrchestratorFacts): CephCommand[] {
  const { backend, enabled, paused, user, ownConfiguration } = facts;
  return [
    ...(enabled && backend === "cephadm" ? [] : backendCommands),
    ...(ownConfiguration ? [{ ...retried, command: { prefix: "cephadm clear-ssh-config" } }] : []),
    ...(user === "root"
      ? []
      : [{ ...retried, command: { prefix: "cephadm set-user", user: "root" } }]),
    ...(paused ? [{ ...retried, command: { prefix: "orch resume" } }] : []),
  ];
}

const backendCommands: readonly CephCommand[] = [
  { to: "mon", command: { prefix: "mgr module enable", module: "cephadm" } },
  { ...retried, command: { prefix: "orch set backend", module_name: "cephadm" } },
];

/**
 * The managers' own pool was created with the defaults of that time, and no other resource manages
 * it. It has to follow the defaults, since its number of copies matters when a host is to leave.
 */
export function managerPoolCommands(
  config: Readonly<Record<string, string>>,
  pools: readonly PoolFacts[],
): CephCommand[] {
  const pool = pools.find(({ name }) => name === ".mgr");
  if (pool === undefined) return [];
  const size = config["global/osd_pool_default_size"];
  const minimum = config["global/osd_pool_default_min_size"];
  return [
    ...(size === undefined || String(pool.size) === size
      ? []
      : [setPool(".mgr", "size", Number(size))]),
    ...(minimum === undefined || String(pool.minSize) === minimum
      ? []
      : [setPool(".mgr", "min_size", Number(minimum))]),
  ];
}

/**
 * "with the default copies", or the pool's actual number of copies. Before the first OSD there is
 * no such pool.
 */
export function describeManagerPool(
  config: Readonly<Record<string, string>>,
  pools: readonly PoolFacts[],
): string {
  const pool = pools.find(({ name }) => name === ".mgr");
  return pool === undefined || managerPoolCommands(config, pools).length === 0
    ? settled.cluster.managerPool
    : `${pool.size} copies, at least ${pool.minSize}`;
}

/**
 * Gives the orchestrator its SSH key, and retries while the manager restarts with its new module.
 * The key is first stored directly: a manager that has the right one in memory considers the
 * command done and stores nothing.
 */
export function keyCommands(
  inputs: Pick<CephClusterInputs, "sshPrivateKey" | "sshPublicKey">,
): CephCommand[] {
  const key = (prefix: string, stored: string, text: string): CephCommand[] => [
    {
      to: "mon",
      command: { prefix: "config-key set", key: `mgr/cephadm/${stored}` },
      input: `${text.trim()}\n`,
    },
    { ...retried, command: { prefix }, input: `${text.trim()}\n` },
  ];
  return [
    ...backendCommands,
    ...key("cephadm set-priv-key", "ssh_identity_key", inputs.sshPrivateKey),
    ...key("cephadm set-pub-key", "ssh_identity_pub", inputs.sshPublicKey),
  ];
}
