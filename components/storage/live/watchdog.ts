import { quote, shellScripts } from "#provider/shell-file";
import { nodeConstants } from "../../kubernetes/live/shell";
import { mountUnit } from "./client-files";

export const watchdogUnit = "croft-mount-watchdog.service";
export const watchdogScript = "/usr/local/lib/croft/mount-watchdog.sh";

/**
 * The script and the unit that remount an evicted CephFS client, restart containers with a dead
 * mount, and rejoin after a fence.
 */
export function renderWatchdog(
  host: string,
  name: string,
  mountPoint: string,
): { script: string; unit: string } {
  const variables = `node=${quote(host)} mount=${quote(mountPoint)} unit=${quote(mountUnit(name))}\n`;
  return {
    script:
      variables +
      shellScripts(__dirname, "watchdog.sh", nodeConstants)("watch_fence & watch_mount"),
    unit: `[Unit]
Description=Watchdog of the CephFS at ${mountPoint}
After=${mountUnit(name)}

[Service]
ExecStart=/bin/sh ${watchdogScript}
Restart=always
RestartSec=10
# It may be blocked in a mount that hangs, and has nothing to save.
TimeoutStopSec=5

[Install]
WantedBy=multi-user.target
`,
  };
}
