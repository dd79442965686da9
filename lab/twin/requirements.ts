/** What the lab needs of the workstation and cannot install. */
import { existsSync, mkdirSync, readFileSync, statfsSync } from "node:fs";
import { availableParallelism, release } from "node:os";
import { cacheFolder } from "../paths";
import { debianSources, osRelease } from "./debian-sources";
import { hostRelease } from "./recipe";
import { hostResolver } from "./resolver";
import { run } from "./run";

/** Docker passes them to each host. */
export const hostDevices = ["/dev/net/tun", "/dev/fuse", "/dev/kmsg"];

/** The hosts have no module files, so the workstation loads what they would load by name. */
const hostModules = ["br_netfilter", "overlay"];

/** The smallest site with its cache, and the space below which its kubelets evict pods. */
const LEAST_FREE_GIB = 10;

/** Where a host gets the kernel's configuration, which kubeadm's preflight check reads. */
export const kernelConfigPath = (): string => `/boot/config-${release()}`;

export interface Workstation {
  readonly platform: string;
  readonly architecture: string;
  readonly isRoot: boolean;
  /** `ID` of os-release(5). */
  readonly distribution: string;
}

export interface Kernel {
  /**
   * The controllers of cgroup v2; undefined with cgroup v1, on which kubeadm's check of the kernel
   * is skipped.
   */
  readonly controllers: readonly string[] | undefined;
  readonly hasConfig: boolean;
  readonly missingModules: readonly string[];
  readonly missingDevices: readonly string[];
  /** On the file system of the cache. */
  readonly freeGiB: number;
  readonly cpus: number;
}

/** The first reason for which this is not a machine for the lab. */
export function workstationFault(workstation: Workstation): string | undefined {
  const { platform, architecture, isRoot, distribution } = workstation;
  const instead = "run it in a virtual machine with Debian 12 or newer for amd64";
  if (platform !== "linux" || architecture !== "x64")
    return `the lab needs Linux on amd64, and this is ${platform} on ${architecture}; ${instead}`;
  if (distribution !== "debian")
    return `the lab builds its hosts from the workstation's Debian mirror, and this is ${distribution || "another distribution"}; ${instead}`;
  return isRoot ? undefined : "run the lab as root: it starts a Docker daemon and attaches disks";
}

/** @param hasCluster whether the site has Kubernetes */
export function kernelFaults(kernel: Kernel, hasCluster: boolean): string[] {
  const { controllers, hasConfig, missingModules, missingDevices, freeGiB, cpus } = kernel;
  const ofHosts = missingDevices.map(
    (device) =>
      `${device} is missing; run the lab on a physical or virtual machine, and not in a container`,
  );
  if (!hasCluster) return ofHosts;
  const missing = ["cpu", "cpuset", "memory", "pids"].filter(
    (name) => controllers?.includes(name) === false,
  );
  return [
    ...ofHosts,
    ...missingModules.map(
      (name) =>
        `the kernel module ${name} cannot be loaded; reboot if the kernel was upgraded, or else install linux-image-amd64 and boot it`,
    ),
    missing.length > 0 &&
      `the kernel lacks the cgroup controllers ${missing.join(", ")}; remove cgroup_disable from its command line, and reboot`,
    controllers !== undefined &&
      !hasConfig &&
      `kubeadm needs the kernel's configuration, and there is neither /proc/config.gz nor ${kernelConfigPath()}; install linux-image-amd64 and boot it`,
    cpus < 2 && "kubeadm needs 2 CPUs, and this machine has 1; give it another",
    freeGiB < LEAST_FREE_GIB &&
      `${cacheFolder()} has ${freeGiB.toFixed(1)} GiB free, and the lab needs at least ${LEAST_FREE_GIB}; free some space, or set CROFT_CACHE to a folder on a larger disk`,
  ].filter((fault) => fault !== false);
}

/**
 * On two slow cores, the eight nodes and load balancers of the example `optiplex` leave no
 * processor time even when idle.
 */
const HOSTS_PER_CPU = 3;

/** A control plane that is also a worker uses about this much. */
const GIB_PER_HOST = 1.2;

/**
 * Why the twin of a site with Kubernetes may be too large. It is no fault, since machines and roles
 * differ.
 */
export function sizeWarning(
  hosts: number,
  { cpus, memoryGiB }: { readonly cpus: number; readonly memoryGiB: number },
): string | undefined {
  const capacity = Math.floor(Math.min(cpus * HOSTS_PER_CPU, memoryGiB / GIB_PER_HOST));
  if (hosts <= capacity) return undefined;
  return (
    `this twin has ${hosts} hosts, and ${cpus} CPUs with ${Math.round(memoryGiB)} GiB of memory carry about ${capacity}. ` +
    `Expect timeouts. Use ${Math.ceil(hosts / HOSTS_PER_CPU)} CPUs and ${Math.ceil(hosts * GIB_PER_HOST)} GiB, or a copy of the inventory with fewer hosts.`
  );
}

async function readKernel(): Promise<Kernel> {
  const controllers = "/sys/fs/cgroup/cgroup.controllers";
  const missingModules = [];
  // A kernel without module support has all its drivers built in.
  for (const name of existsSync("/proc/modules") ? hostModules : []) {
    const load = ["-c", 'PATH=$PATH:/usr/sbin; [ -d "/sys/module/$0" ] || modprobe "$0"', name];
    if ((await run("sh", load, { allowFailure: true })).code !== 0) missingModules.push(name);
  }
  mkdirSync(cacheFolder(), { recursive: true });
  const { bavail, bsize } = statfsSync(cacheFolder());
  return {
    controllers: existsSync(controllers)
      ? readFileSync(controllers, "utf8").trim().split(" ")
      : undefined,
    hasConfig: ["/proc/config.gz", kernelConfigPath()].some(existsSync),
    missingModules,
    missingDevices: hostDevices.filter((device) => !existsSync(device)),
    freeGiB: (bavail * bsize) / 2 ** 30,
    cpus: availableParallelism(),
  };
}

/**
 * Checks the workstation, and loads the hosts' kernel modules.
 * @throws Error with all that the lab cannot work with
 */
export async function requireWorkstation(hasCluster: boolean): Promise<void> {
  const fault = workstationFault({
    platform: process.platform,
    architecture: process.arch,
    isRoot: process.getuid?.() === 0,
    distribution: osRelease("ID"),
  });
  if (fault !== undefined) throw new Error(fault);
  const faults = kernelFaults(await readKernel(), hasCluster);
  for (const read of [hostResolver, () => debianSources(hostRelease(process.env))]) {
    try {
      read();
    } catch (error) {
      faults.push((error as Error).message);
    }
  }
  if (faults.length > 0) throw new Error(faults.join("\n"));
}
