import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { Docker } from "./docker";
import { run } from "./run";

const CONNECTIONS = "/sys/fs/fuse/connections";

/**
 * Aborts the CephFS mounts of hosts that are to be removed. While Ceph has no quorum, processes
 * that use its files cannot be killed, and Docker cannot remove their container.
 */
export async function endCephMounts(docker: Docker, containers: readonly string[]): Promise<void> {
  const pids = await docker.run("container", "inspect", "--format={{.State.Pid}}", ...containers);
  const connections = new Set(pids.split("\n").flatMap((pid) => cephConnections(mountsOf(pid))));
  if (connections.size === 0) return;
  if (!existsSync(`${CONNECTIONS}/${[...connections][0]}`)) {
    await run("mount", ["-t", "fusectl", "fusectl", CONNECTIONS]);
  }
  for (const connection of connections) {
    const abort = `${CONNECTIONS}/${connection}/abort`;
    if (existsSync(abort)) writeFileSync(abort, "1");
  }
}

/** @param pid "0" for a stopped host */
function mountsOf(pid: string): string {
  const file = `/proc/${pid}/mountinfo`;
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

/**
 * The kernel names a FUSE connection after the minor number of the mounted device.
 * @param mounts lines "210 180 0:93 / /srv/files rw - fuse.ceph-fuse ceph-fuse rw"
 */
export function cephConnections(mounts: string): string[] {
  const lines = mounts.matchAll(/^\d+ \d+ 0:(\d+) .* - fuse\.ceph\S* /gm);
  return [...lines].map(([, minor = ""]) => minor);
}
