import type { Answer } from "#provider/kind";
import { rows, wordAndRest } from "#provider/text";
import { type Capacity, capacityFaults, memoryFaults, parseCapacity } from "../../capacity";
import type { MachineInputs } from "./resource";
import { type SshServer, sshServer } from "./ssh-server";

/** What a host reports about itself. */
export interface MachineFacts {
  /** The current host name, with a note if the next boot brings another. */
  readonly hostname: string;
  /** "amd64", or a mismatch: "amd64 kernel with armhf packages". */
  readonly architecture: string;
  readonly kernel: string;
  readonly memoryMiB: number;
  readonly capacity: Capacity;
  /** Declared disks that exist as block devices. */
  readonly disks: readonly string[];
  /** Pairs of paths to the same disk: the later path and the first one. */
  readonly doubles: readonly (readonly [string, string])[];
  /** Seconds since 1970. */
  readonly now: number;
  readonly init: string;
  readonly memoryCgroup: boolean;
  /** The file with a Raspberry Pi's kernel command line; "" on other machines. */
  readonly commandLineFile: string;
  /** Size of a page of memory. */
  readonly pageBytes: number;
  /** The outermost folder that must be writable and is not; "" for none. */
  readonly readOnly: string;
  /** Clusters it is a member of: "a Kubernetes cluster and a Ceph cluster"; "" for none. */
  readonly belongs: string;
  /** What the next boot does to /etc/hosts: "kept", or "rewritten by cloud-init". */
  readonly hostsFileAtBoot: string;
  readonly ssh: SshServer;
}

export const podLogs = "/var/log/pods";

const USUAL_PAGE_BYTES = 4096;

const MACHINES: Record<string, string> = { x86_64: "amd64", aarch64: "arm64" };

/** Parses the answer to READ; a missing fact counts as absent. */
export function machineFacts({ facts, stdout }: Answer): MachineFacts {
  const kernelArchitecture = MACHINES[facts["machine"] ?? ""] ?? facts["machine"] ?? "unknown";
  const packagesArchitecture = facts["packages"] || "no";
  const running = facts["hostname"] ?? "";
  const disks = rows(stdout).map(wordAndRest);
  const atBoot = (facts["boot_hostname"] ?? "").trim();
  return {
    hostname: running === atBoot ? running : `${running} (${atBoot || "none"} from the next boot)`,
    architecture:
      kernelArchitecture === packagesArchitecture
        ? kernelArchitecture
        : `${kernelArchitecture} kernel with ${packagesArchitecture} packages`,
    kernel: facts["kernel"] ?? "",
    memoryMiB: Math.floor(Number(facts["memory"] ?? 0) / 1024),
    capacity: parseCapacity(facts["capacity"]),
    disks: disks.map(([disk]) => disk),
    doubles: disks.filter(([, same]) => same !== ""),
    now: Number(facts["now"] ?? 0),
    init: facts["init"] ?? "",
    memoryCgroup: facts["cgroups"] === "yes",
    commandLineFile: facts["command_line"] ?? "",
    pageBytes: Number(facts["page"] || USUAL_PAGE_BYTES),
    readOnly: facts["read_only"] ?? "",
    belongs: facts["belongs"] ?? "",
    hostsFileAtBoot: facts["hosts_file"] ?? "kept",
    ssh: sshServer(facts),
  };
}

/**
 * Why a host that is new in the inventory cannot take this name. Clusters know their members by
 * name, so one that has another name is a member that the inventory no longer lists, or runs from a
 * copy of a member's disk.
 */
export function renamingFaults(facts: MachineFacts, { hostname }: MachineInputs): string[] {
  const now = facts.hostname.split(" ")[0] ?? "";
  if (facts.belongs === "" || now === hostname) return [];
  return [
    `is ${now}, a member of ${facts.belongs}, or a copy of its disk: call it ${now} in the inventory, or reinstall it ` +
      `to add it as ${hostname}`,
  ];
}

/** Certificates and Ceph's monitors do not tolerate clocks that are further apart. */
const CLOCK_SECONDS = 60;

/**
 * Everything that prevents this host from taking its roles, a sentence each; `now` is the
 * workstation's time in seconds.
 */
export function machineFaults(facts: MachineFacts, wanted: MachineInputs, now: number): string[] {
  const faults: string[] = [];
  if (facts.architecture !== wanted.architecture) {
    faults.push(`is declared ${wanted.architecture}, but runs ${facts.architecture}`);
  }
  for (const disk of wanted.disks.filter((disk) => !facts.disks.includes(disk))) {
    faults.push(`has no disk ${disk}`);
  }
  for (const [disk, same] of facts.doubles) {
    faults.push(`has one disk under two names, ${same} and ${disk}: keep one of them`);
  }
  faults.push(
    ...memoryFaults(facts.memoryMiB, wanted.minimumMemoryMiB),
    ...capacityFaults(facts.capacity, wanted.demand, facts.belongs.includes("Kubernetes")),
  );
  if (facts.init !== "systemd") {
    faults.push(`runs ${facts.init || "an unknown init"}, but services need systemd`);
  }
  if (!facts.memoryCgroup) {
    const where =
      facts.commandLineFile && `, at the end of the only line of ${facts.commandLineFile}`;
    faults.push(
      `has no memory cgroup: add "cgroup_enable=memory" to its kernel command line${where}, and reboot it`,
    );
  }
  if (facts.readOnly !== "") faults.push(readOnlyFault(facts.readOnly));
  if (facts.ssh.complaint !== "") {
    faults.push(
      `has an SSH server that would not start at the next boot, locking everyone out: ${facts.ssh.complaint}; ` +
        `fix its configuration, or SSHD_OPTS in /etc/default/ssh, until "sshd -t $SSHD_OPTS" prints nothing`,
    );
  }
  const skew = Math.round(facts.now - now);
  if (Math.abs(skew) > CLOCK_SECONDS) {
    const direction = skew > 0 ? "fast" : "slow";
    faults.push(`has a clock that is ${Math.abs(skew)} s ${direction}: set it ("timedatectl")`);
  }
  return faults;
}

function readOnlyFault(folder: string): string {
  return folder === podLogs
    ? `can start no pod, since nothing can be written to ${folder}: "findmnt -T ${folder}" names the file system; ` +
        "mount it for writing again, with more room if it keeps logs in memory"
    : `is read-only: nothing can be written to ${folder}, and its disk may be failing (see "dmesg"); copy what you ` +
        'need from it before it restarts, and declare it "state: offline" to continue without it';
}

/** What may stop an application on this host, but does not affect Croft's own components. */
export function machineWarnings({ pageBytes, belongs }: MachineFacts, host: string): string[] {
  if (pageBytes === USUAL_PAGE_BYTES || !belongs.includes("Kubernetes")) return [];
  return [
    `${host}: its kernel has memory pages of ${pageBytes / 1024} KB, on which images with jemalloc may fail with ` +
      '"Unsupported system page size"; a Raspberry Pi 5 has the usual 4 KB with ' +
      '"kernel=kernel8.img" in /boot/firmware/config.txt, after a reboot',
  ];
}
