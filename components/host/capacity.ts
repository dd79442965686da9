/**
 * Whether a machine has the CPUs, the memory and the disk space for its roles. `init` and the
 * preview both ask.
 */

/** What a host's roles need. */
export interface Demand {
  readonly cpus: number;
  /** Free space in /var/lib before anything is installed. */
  readonly freeGiB: number;
}

export interface Capacity {
  readonly cpus: number;
  readonly freeGiB: number;
  /** The device of /var/lib, if LVM can enlarge it. */
  readonly logicalVolume?: string;
}

/**
 * @param line the output of `capacity` in capacity.sh. A number that is missing refuses nothing.
 */
export function parseCapacity(line = ""): Capacity {
  const [cpus, freeKiB, type, device] = line.trim().split(" ");
  return {
    cpus: Number(cpus || Infinity),
    freeGiB: Number(freeKiB || Infinity) / 2 ** 20,
    ...(type === "lvm" && device !== undefined && { logicalVolume: device }),
  };
}

/** @param neededMiB the `minimumMemoryMiB` of its plan */
export function memoryFaults(memoryMiB: number, neededMiB: number): string[] {
  if (memoryMiB >= neededMiB) return [];
  return [
    `has ${memoryMiB} MiB of memory; its roles need ${neededMiB}: give it more, or move one of its roles to another machine`,
  ];
}

/**
 * What a machine lacks, a sentence each.
 * @param isNode whether it has joined a cluster already, and so has used the space that it needed
 */
export function capacityFaults(capacity: Capacity, demand: Demand, isNode: boolean): string[] {
  const { cpus, freeGiB, logicalVolume } = capacity;
  const faults: string[] = [];
  if (cpus < demand.cpus)
    faults.push(
      `has ${cpus} CPU, and kubeadm needs ${demand.cpus} on a control plane: give it another, or make another machine the control plane`,
    );
  if (!isNode && freeGiB < demand.freeGiB) {
    // Ubuntu's installer leaves up to half of the disk unallocated.
    const advice =
      logicalVolume === undefined
        ? "free some space, or use a larger disk"
        : `give it the rest of its volume group with "sudo lvextend -r -l +100%FREE ${logicalVolume}", or else use a larger disk`;
    const free = (Math.floor(freeGiB * 10) / 10).toFixed(1);
    faults.push(
      `has ${free} GiB free in /var/lib, and its roles need ${demand.freeGiB}: ${advice}`,
    );
  }
  return faults;
}
