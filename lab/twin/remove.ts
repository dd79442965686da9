import type { Progress } from "../progress";
import { endCephMounts } from "./ceph-mounts";
import { removeDisks } from "./disks";
import type { Docker } from "./docker";
import { STACK_LABEL } from "./hosts";
import type { TwinHost } from "./plan";

/**
 * Names of what a stack owns in the Docker daemon. Found by label, so this does not depend on the
 * inventory.
 */
export async function ownedBy(
  docker: Docker,
  stack: string,
  kind: "container" | "volume" | "network",
): Promise<string[]> {
  const all = kind === "container" ? ["--all"] : [];
  const format = kind === "container" ? "{{.Names}}" : "{{.Name}}";
  const filter = `label=${STACK_LABEL}=${stack}`;
  const list = await docker.run(kind, "ls", ...all, "--filter", filter, "--format", format);
  return list.split("\n").filter(Boolean).sort();
}

/** Whether the daemon has any hosts left, of any stack and any checkout. */
export async function anyHosts(docker: Docker): Promise<boolean> {
  const list = await docker.run(
    "container",
    "ls",
    "--all",
    "--quiet",
    "--filter",
    `label=${STACK_LABEL}`,
  );
  return list.trim() !== "";
}

/** Removes one host and the data on its disks. */
export async function removeHost(docker: Docker, host: TwinHost): Promise<void> {
  await removeContainers(docker, [host.container]);
  await docker.run("volume", "rm", "--force", host.varVolume);
  await removeDisks(host.disks.map((disk) => disk.file));
}

async function removeContainers(docker: Docker, containers: readonly string[]): Promise<void> {
  await endCephMounts(docker, containers);
  await docker.run("container", "rm", "--force", "--volumes", ...containers);
}

/** Removes containers, volumes and network of a stack. */
export async function removeHosts(
  docker: Docker,
  stack: string,
  progress: Progress,
): Promise<void> {
  const containers = await ownedBy(docker, stack, "container");
  if (containers.length > 0) {
    progress(`hosts: removing ${containers.join(", ")}`);
    await removeContainers(docker, containers);
  }
  // After the containers: a volume or network in use cannot be removed.
  for (const kind of ["volume", "network"] as const) {
    const names = await ownedBy(docker, stack, kind);
    if (names.length > 0) {
      await docker.run(kind, "rm", ...names);
    }
  }
}
