import { nodeConstants } from "../../components/kubernetes/live/shell";
import { rebootScript } from "../../components/site/health/services";
import { patchLock } from "../../components/storage/fencing/places";
import { shellScripts } from "../../provider/shell-file";

/**
 * Exists on a host from the beginning of its turn until the site is healthy again. It lists what
 * was degraded before.
 */
const NOTE = "/var/lib/croft/patching";

/** Exit code of `keep_lock` if another run has the lock. */
export const TAKEN = 75;

/** The functions of packages.sh. */
export const packagesScript = shellScripts(__dirname, "packages.sh", {
  NOTE,
  // The last option leaves marks as they are. Without it, automatic packages would count as
  // installed by hand afterwards.
  UPGRADE: "install --only-upgrade --no-remove --no-auto-remove --mark-auto",
});

/** The functions of host.sh. */
export const hostScript = shellScripts(__dirname, "host.sh", {
  ...nodeConstants,
  LOCK: patchLock,
  NOTE,
  REBOOT_SCRIPT: rebootScript,
  TAKEN,
});

/** The lines of a fact that are not empty. */
export const linesOf = (fact = ""): string[] => fact.split("\n").filter(Boolean);
