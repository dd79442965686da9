import { existsSync, readdirSync, readFileSync, rmdirSync } from "node:fs";
import { join } from "node:path";

/**
 * Mount points of the workstation's cgroup hierarchies: a single one with cgroup v2, one per
 * controller with v1.
 */
export function cgroupHierarchies(mounts = readFileSync("/proc/self/mounts", "utf8")): string[] {
  return mounts
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([, , type]) => type === "cgroup" || type === "cgroup2")
    .map(([, point]) => point ?? "");
}

/**
 * Removes the cgroups that the containers of a killed daemon have left. Under cgroup v1, a
 * container whose cgroup still has children cannot be given its devices again, so it would never
 * start. A cgroup that contains a process is kept.
 * @param hierarchies mount points, see {@link cgroupHierarchies}
 * @param containers full ids
 */
export function removeAbandonedCgroups(
  hierarchies: readonly string[],
  containers: readonly string[],
): void {
  for (const hierarchy of hierarchies) {
    for (const container of containers) {
      removeEmptyTree(join(hierarchy, "docker", container));
    }
  }
}

/**
 * Removes directories only, deepest first: the files of a cgroup belong to the kernel and disappear
 * with their directory.
 */
function removeEmptyTree(folder: string): void {
  if (!existsSync(folder)) {
    return;
  }
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) {
      removeEmptyTree(join(folder, entry.name));
    }
  }
  try {
    rmdirSync(folder);
  } catch {
    // A process is still in it, so it is not abandoned.
  }
}
