import { hostsLock } from "../../../lab/paths";
import type { Progress } from "../../../lab/progress";
import { withFileLock } from "../../../lab/toolchain/file-lock";
import { isInstalled } from "../../../lab/toolchain/workstation";
import { ensureDaemon, findDaemon, hasContainers } from "../../../lab/twin/daemon";
import { Docker } from "../../../lab/twin/docker";
import { CHECKOUT_LABEL, STACK_LABEL } from "../../../lab/twin/hosts";

/** The stacks that have hosts, each with the folder of its project. */
export async function labsOnMachine(progress: Progress): Promise<Map<string, string>> {
  if (!isInstalled("docker")) return new Map();
  // The other lane may be stopping the daemon.
  return withFileLock(hostsLock(), async () => {
    const daemon = hasContainers() ? await ensureDaemon(progress) : await findDaemon();
    if (daemon === undefined) return new Map<string, string>();
    const format = `--format={{.Label "${STACK_LABEL}"}}\t{{.Label "${CHECKOUT_LABEL}"}}`;
    const text = await new Docker(daemon).run(
      "container",
      "ls",
      "--all",
      `--filter=label=${STACK_LABEL}`,
      format,
    );
    return new Map(
      text
        .split("\n")
        .filter(Boolean)
        .map((line) => line.split("\t") as [string, string]),
    );
  });
}
