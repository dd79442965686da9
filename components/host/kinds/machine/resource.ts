import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { Power } from "#inventory/site";
import type { Demand } from "../../capacity";

export interface MachineInputs {
  readonly access: HostAccess;
  /** Equal to the host's name in the inventory: clusters know their members by it. */
  readonly hostname: string;
  /** Architecture of both the kernel and the user land (dpkg). */
  readonly architecture: "amd64" | "arm64";
  /** Disks that must exist, as /dev/disk/by-id/ paths. */
  readonly disks: readonly string[];
  /** Memory the roles of this host need, in MiB. */
  readonly minimumMemoryMiB: number;
  /**
   * The CPUs and the disk space that they need. It is checked when the host is added or changed.
   */
  readonly demand: Demand;
  /**
   * Whether the SSH server that Croft connects to starts at the next boot: "starts", or why it does
   * not.
   */
  readonly sshAtBoot: string;
  /** Whether the next boot leaves /etc/hosts as it is: "kept", or "rewritten by cloud-init". */
  readonly hostsFileAtBoot: string;
  /** "writable", or which folder is not: "/var is read-only". */
  readonly fileSystems: string;
  /** "off" for a host that is declared stopped. */
  readonly power: "on" | "off";
  readonly switching: Switching;
  /**
   * When a run began that this state does not know. Only the provider sets it.
   * @default absent: none was found
   */
  readonly missedRun?: string;
}

/** What is needed to switch the host off and on. */
export interface Switching {
  /** The device that controls its power. @default absent: it is switched by hand */
  readonly outlet?: Power;
  /**
   * The password of that device; a secret.
   * @default absent: it needs none, or the environment has it
   */
  readonly password?: string;
  /**
   * All control planes, for a node that is declared stopped: its pods are drained to other nodes.
   * @default absent: it has none
   */
  readonly controlPlanes?: readonly HostAccess[];
  /** The pods that may lose their data in that drain. @default absent: none */
  readonly acceptedLosses?: readonly Partial<Record<"namespace" | "pod" | "container", string>>[];
  /** The other hosts of Ceph, for one that is declared stopped. */
  readonly storage?: readonly HostAccess[];
}

/**
 * One host: checks that it can be reached, is the intended one, and can carry its roles. An unmet
 * precondition fails this resource and everything that depends on it. Sets only the host name,
 * makes the SSH server start at boot, keeps cloud-init from rewriting /etc/hosts, claims the host
 * for the stack, and switches it off and on. Delete releases the host.
 */
export class Machine extends kindResource<
  MachineInputs,
  "sshAtBoot" | "hostsFileAtBoot" | "fileSystems"
>("croft:host:Machine", { sshAtBoot: "starts", hostsFileAtBoot: "kept", fileSystems: "writable" }, [
  "kernel",
  "memoryMiB",
]) {
  /** "6.1.0-18-amd64" */
  declare readonly kernel: pulumi.Output<string>;
  declare readonly memoryMiB: pulumi.Output<number>;
}
