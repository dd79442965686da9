import { existsSync, readdirSync, rmdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { stopMirror } from "../mirror/mirror";
import { hostsLock, limitsRecord, projectRoot, stackPaths } from "../paths";
import { isLocked, withFileLock } from "../toolchain/file-lock";
import { ensureDaemon, findDaemon, hasContainers, stopDaemon } from "../twin/daemon";
import { detachDisks } from "../twin/disks";
import { Docker } from "../twin/docker";
import { ownerToRemove } from "../twin/existing";
import { removeFirewall } from "../twin/firewall";
import { twinNetwork } from "../twin/plan";
import { restoreLimits } from "../twin/limits";
import { anyHosts, removeHosts } from "../twin/remove";
import type { Command, CommandInput } from "./command";

/**
 * Removes a stack's hosts and everything that belongs to them. After the last stack, mirror and
 * daemon are stopped too.
 */
export const down: Command = {
  usage: "down",
  summary: "remove the hosts, network, disks and state; keep the cache",
  async run(input) {
    if (await isLocked(hostsLock())) {
      input.progress("down: waiting until another run has created or removed its hosts");
    }
    await withFileLock(hostsLock(), () => remove(input));
    return 0;
  },
};

async function remove({ stack, progress }: CommandInput): Promise<void> {
  // If the daemon has died, it has to be started again to remove its hosts.
  const daemon = hasContainers() ? await ensureDaemon(progress) : await findDaemon();
  const docker = daemon && new Docker(daemon);
  const owner = docker ? await ownerToRemove(docker, stack) : projectRoot();
  // The mirror first: it listens on an address of the network that is removed next.
  await stopMirror(twinNetwork(stack).gateway);
  if (docker !== undefined) {
    await removeHosts(docker, stack, progress);
  }
  await removeFirewall(twinNetwork(stack));
  await detachDisks(stackPaths(owner, stack).disks);
  const paths = stackPaths(projectRoot(), stack);
  rmSync(paths.folder, { recursive: true, force: true });
  const labs = dirname(paths.folder);
  if (existsSync(labs) && readdirSync(labs).length === 0) rmdirSync(labs);
  // Labs of other checkouts use the same daemon and mirror.
  if (docker !== undefined && (await anyHosts(docker))) {
    progress("mirror and Docker daemon: still running, since other labs use them");
  } else {
    restoreLimits(limitsRecord());
    await stopMirror();
    await stopDaemon();
    progress("mirror and the lab's own Docker daemon: stopped");
  }
  progress(`down: stack ${stack} is removed; the cache stays`);
}
