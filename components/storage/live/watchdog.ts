import { quote, shellScripts } from "../../../provider/shell-file";
import { mountUnit } from "./client-files";

export const watchdogUnit = "croft-mount-watchdog.service";
export const watchdogScript = "/usr/local/lib/croft/mount-watchdog.sh";

/** The script and the unit that remount an evicted CephFS client, and restart containers that are left with a dead mount. */
export function renderWatchdog(name: string, mountPoint: string): { script: string; unit: string } {
  const variables = `mount=${quote(mountPoint)} unit=${quote(mountUnit(name))}\n`;
  return {
    script: variables + shellScripts(__dirname, "watchdog.sh")("watch_mount"),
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
