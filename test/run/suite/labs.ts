import { hostsLock } from "#lab/paths";
import type { Progress } from "#lab/progress";
import { withFileLock } from "#lab/toolchain/file-lock";
import { isInstalled } from "#lab/toolchain/workstation";
import { ensureDaemon, findDaemon, hasContainers } from "#lab/twin/daemon";
import { Docker } from "#lab/twin/docker";
import { CHECKOUT_LABEL, STACK_LABEL } from "#lab/twin/hosts";

export interface LabHost {
  readonly docker: Docker;
  readonly container: string;
  readonly stack: string;
  /** The folder of its project. */
  readonly project: string;
}

/** The hosts of all labs, running or not. */
export async function hostsOnMachine(progress: Progress): Promise<LabHost[]> {
  if (!isInstalled("docker")) return [];
  // The other lane may be stopping the daemon.
  return withFileLock(hostsLock(), async () => {
    const daemon = hasContainers() ? await ensureDaemon(progress) : await findDaemon();
    if (daemon === undefined) return [];
    const docker = new Docker(daemon);
    const format = `--format={{.Names}}\t{{.Label "${STACK_LABEL}"}}\t{{.Label "${CHECKOUT_LABEL}"}}`;
    const text = await docker.run(
      "container",
      "ls",
      "--all",
      `--filter=label=${STACK_LABEL}`,
      format,
    );
    return text
      .split("\n")
      .filter(Boolean)
      .map((line) => {
        const [container = "", stack = "", project = ""] = line.split("\t");
        return { docker, container, stack, project };
      });
  });
}

/** The stacks that have hosts, each with the folder of its project. */
export const labsOnMachine = async (progress: Progress): Promise<Map<string, string>> =>
  new Map((await hostsOnMachine(progress)).map(({ stack, project }) => [stack, project]));
