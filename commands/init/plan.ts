import { parseAddress } from "../../inventory/network";
import { architectures } from "../../inventory/schema/host";
import type { Machine } from "./arguments";
import type { NewHost } from "./files";
import { machineFiles } from "./script";

/** What `inspect` of machine.sh prints. */
export interface Facts {
  readonly hostname: string;
  /** Empty without dpkg. */
  readonly architecture: string;
  /** The source of its default route; may be empty. */
  readonly address: string;
  /** For `parseCapacity`. */
  readonly capacity: string;
  readonly memoryKiB?: string;
  /** Present if /var/lib is on an SD card. */
  readonly sdCard?: string;
  /** Present on a node of a cluster. */
  readonly node?: string;
  /** For `parseRecord`. */
  readonly record?: string;
  readonly setUp?: string;
  /** How the user becomes root. "free" is sudo without a password. */
  readonly root: "already" | "free" | "sudo" | "su";
  readonly withoutSudo?: string;
  readonly lid?: string;
  /**
   * Present if the memory cgroup is off: the file with a Raspberry Pi's kernel command line, or
   * empty.
   */
  readonly withoutCgroup?: string;
}

export function parseFacts(output: string): Facts {
  const lines = [...output.matchAll(/^@(\w+) ?(.*)$/gm)];
  return Object.fromEntries(lines.map(([, name, value]) => [name, value])) as Facts;
}

/** Why a machine cannot be prepared. */
export function unfitness(given: Machine, { architecture }: Facts): string | undefined {
  if (!architecture) return "has no dpkg; install Debian, Ubuntu or Raspberry Pi OS on it";
  if (!architectures.some((candidate) => candidate === architecture))
    return `has packages for ${architecture}; install a 64-bit system on it, for ${architectures.join(" or ")}`;
  return (given.architecture ?? architecture) === architecture
    ? undefined
    : `is ${architecture}; leave out ${given.architecture}`;
}

/**
 * Its alias, under which later commands find its keys in the SSH configuration, or else its
 * hostname. Installers give all machines the same.
 */
export function nameOf(
  { name, address }: Machine,
  { hostname }: Facts,
  taken: readonly string[],
): string {
  if (name !== "") return name;
  const [label = ""] = (parseAddress(address) ? hostname : address).toLowerCase().split(".");
  const stem = label.replace(/[^a-z0-9]+/g, "-").replace(/^[^a-z]+|-$|^localhost$/g, "") || "node";
  for (let number = 1; ; number += 1) {
    const candidate = number === 1 ? stem : `${stem}-${number}`;
    if (!taken.includes(candidate)) return candidate;
  }
}

/** A change that needs root. */
export interface Change {
  /** Its function in machine.sh. */
  readonly step: "allow_sudo" | "stay_awake" | "enable_memory_cgroup";
  readonly description: string;
}

/** In order: the last may reboot the machine. */
export function planChanges(
  { user }: NewHost,
  { root, withoutSudo, lid, withoutCgroup }: Facts,
): Change[] {
  const changes: Change[] = [];
  const add = (step: Change["step"], description: string) => changes.push({ step, description });
  if (root === "sudo" || root === "su")
    add(
      "allow_sudo",
      `${withoutSudo ? "install sudo, and " : ""}let ${user} use sudo without a password (${machineFiles.SUDOERS_FILE})`,
    );
  if (lid)
    add(
      "stay_awake",
      `ignore the lid, and never suspend (${machineFiles.LID_FILE}, ${machineFiles.SLEEP_FILE})`,
    );
  if (withoutCgroup)
    add("enable_memory_cgroup", `add cgroup_enable=memory to ${withoutCgroup}, and reboot`);
  return changes;
}
