import { type Host, mountingHosts, type Site, withRole } from "../../inventory/site";
import { invalidateCallback } from "./live/fuse-options";
import { disallowedLeaders, monitorsAmong, tiebreakerOf } from "./monitors";

/** Where the daemons of a service run, by host name, sorted. */
export interface ServicePlan {
  /** "mon", "mgr", "mds.home", "rgw.objects" */
  readonly service: string;
  readonly hosts: readonly string[];
  /** Port of a gateway. @default absent: not a gateway */
  readonly port?: number;
  /** Hosts whose monitor never leads. @default absent: none */
  readonly disallowedLeaders?: readonly string[];
}

export interface StoragePlan {
  /** Hosts of Ceph: those with disks in name order, then the tiebreaker. */
  readonly hosts: readonly Host[];
  /** Hosts that hold the administrator's keyring. */
  readonly administrators: readonly string[];
  readonly services: readonly ServicePlan[];
  readonly monitors: readonly string[];
  /** Hosts that mount the filesystem. */
  readonly mounts: readonly Host[];
  readonly copies: number;
  /** Copies that must be available for a pool to serve reads and writes (`min_size`). */
  readonly minimumCopies: number;
  /** Without these, Ceph would copy the data of stopped hosts to others: "noout node3". */
  readonly flags: readonly string[];
  /** Cluster-wide options, "who/option" to value. */
  readonly config: Readonly<Record<string, string>>;
}

/** @returns undefined for a site without storage, or without a host for it */
export function planStorage(site: Site): StoragePlan | undefined {
  const { storage } = site;
  const hosts = withRole(site, "storage");
  if (storage === undefined || hosts.length === 0) return undefined;
  const names = hosts.map(({ name }) => name);
  const tiebreaker = tiebreakerOf(site.hosts, storage);
  const all = tiebreaker === undefined ? hosts : [...hosts, tiebreaker];
  const monitors = monitorsAmong(all);
  const far = disallowedLeaders(monitors);
  const copies = storage.replicas;
  // With two of three copies, one host may be down and writes continue. With one of two, a second
  // fault loses data, which a site with two copies has accepted.
  const minimumCopies = copies > 2 ? copies - 1 : 1;
  return {
    hosts: all,
    administrators: names.slice(0, 3),
    services: [
      {
        service: "mon",
        hosts: monitors.map(({ name }) => name).sort(),
        ...(far.length > 0 && { disallowedLeaders: far }),
      },
      { service: "mgr", hosts: names.slice(0, 2) },
      { service: `mds.${storage.filesystem.name}`, hosts: names.slice(0, 2) },
    ],
    monitors: monitors.map(({ meshAddress }) => meshAddress),
    mounts: mountingHosts(site.hosts),
    copies,
    minimumCopies,
    flags: hosts.filter(({ state }) => state === "stopped").map(({ name }) => `noout ${name}`),
    config: {
      ...(copies === 1 ? singleCopy : {}),
      ...(hosts.length > 1 ? failover : {}),
      // A dead OSD blocks its data until it counts as down. By default two other hosts have to
      // report it, and with fewer than three hosts that takes 15 minutes.
      ...(hosts.length < 3 ? { "mon/mon_osd_min_down_reporters": "1" } : {}),
      // By default no OSD is marked down once fewer than 30 % are up, and the larger of two hosts
      // may have more than 70 % of them.
      ...(tiebreaker && { "mon/mon_osd_min_up_ratio": "0.000000" }),
      // Clients name their region when they create a bucket, unless it is us-east-1, and a gateway
      // knows only its own.
      ...(storage.objects && { "global/rgw_relaxed_region_enforcement": "true" }),
      // The monitors pass this on to mounts that were started without it: those of laptops, of
      // hosts that were off, and of the hosts that take over pods while CephRemount drains another.
      [`client/${invalidateCallback}`]: "false",
      "global/mon_allow_pool_delete": "false",
      "global/osd_pool_default_min_size": String(minimumCopies),
      "global/osd_pool_default_size": String(copies),
      "global/public_network": site.mesh.network,
      // A mount keeps its right to write a file that it has closed, given an owner and renamed, as
      // rsync does. Another host's first `stat` then waits until the metadata server's next tick
      // flushes its journal, by default for five seconds for each file.
      "mds/mds_tick_interval": "0.050000",
      // Ceph 20 looks for stray daemons when its manager starts, and then every 30 minutes. A new
      // cluster's first host has not been added by then, and would be reported for that long.
      "mgr/mgr/cephadm/stray_daemon_check_interval": "60",
      // By default, cephadm pulls the image's tag again and deploys one of the digests that it
      // finds. That bypasses the lock file, and the digest may be that of a single architecture.
      "mgr/mgr/cephadm/use_repo_digest": "false",
      // The default warns at 30 % free space, which would never stop on a large disk shared with
      // other data. Monitors shut down at 5 %, which stays as it is.
      "mon/mon_data_avail_warn": "10",
      // Autotuning would divide a host's whole memory among its OSDs, as if nothing else ran there.
      "osd/osd_memory_target_autotune": "false",
    },
  };
}

/**
 * Ceph refuses to create a pool with one copy, and reports it as unhealthy, unless told that this
 * is intended.
 */
const singleCopy = {
  "global/mon_allow_pool_size_one": "true",
  "global/mon_warn_on_pool_no_redundancy": "false",
};

/**
 * Shortens the time for which a lost host blocks files. The timeouts that evict a client which is
 * merely slow (`session_timeout`, `session_autoclose`) keep their defaults, so a file that the
 * lost host was writing can block for 60 seconds. These values tolerate a latency of 100 ms each
 * way, while 400 ms nearly stops writes. Standby-replay is off: it would save only a second, and
 * needs the memory of an active metadata server.
 */
const failover = {
  // By default, daemons and clients stay with a dead monitor for 30 to 40 seconds. Changing
  // monitors costs them nothing.
  "global/mon_client_ping_interval": "3.000000",
  "global/mon_client_ping_timeout": "8.000000",
  // While a monitor is down, a silent metadata server gets 60 seconds instead of 15, in case it is
  // still with that monitor.
  "mon/mds_beacon_mon_down_grace": "15",
  // A new metadata server waits this long for the lost host's mount, by default 45 seconds, and
  // evicts all that are late. It cannot be much shorter. The kernel's driver ignores the options
  // above and needs up to 40 seconds to leave a dead monitor, while the wait can begin after 27: an
  // election, and then 15 seconds without the old server's beacon.
  "mds/mds_reconnect_timeout": "20.000000",
};

const mebibyte = 2 ** 20;

/**
 * Memory target of one OSD: a fifth of the host's memory, divided among its OSDs, since pods run
 * there too. At least what BlueStore needs (1 GiB), at most Ceph's default (4 GiB). It changes in
 * steps of 256 MiB, so that the few pages that a new kernel takes make no difference.
 * @param memoryMiB of the whole host
 */
export function osdMemoryTargetBytes(memoryMiB: number, osds: number): number {
  const share = memoryMiB / 5 / Math.max(1, osds);
  const stepped = Math.floor(share / 256) * 256;
  return Math.min(4096, Math.max(1024, stepped)) * mebibyte;
}

/** Whether the whole cluster may be destroyed: `storage.erase` must contain the site's name. */
export function mayEraseCluster(site: Site): boolean {
  return site.storage?.erase.includes(site.name) ?? false;
}

/** Whether a disk may be wiped when it is removed: `storage.erase` must contain its id. */
export function mayEraseDisk(site: Site, disk: string): boolean {
  return site.storage?.erase.includes(disk) ?? false;
}
