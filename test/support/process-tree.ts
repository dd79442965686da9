import { type ChildProcess, execFileSync } from "node:child_process";
import { once } from "node:events";

/**
 * Ends a process and its descendants at once, as a power cut would. Pulumi's plugins have process
 * groups of their own.
 */
export async function killTree(root: ChildProcess): Promise<void> {
  const ended = once(root, "exit");
  const parents = execFileSync("ps", ["-e", "-o", "pid=,ppid="], { encoding: "utf8" })
    .trim()
    .split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number) as [number, number]);
  const treeOf = (pid: number): number[] => [
    pid,
    ...parents.flatMap(([child, parent]) => (parent === pid ? treeOf(child) : [])),
  ];
  for (const pid of treeOf(root.pid!)) {
    try {
      process.kill(pid, "SIGKILL");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
    }
  }
  await ended;
}
