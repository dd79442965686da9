import type { Host } from "#inventory/site";
import { inMesh } from "../../common/metrics-ports";
import { heldMarker, metricsFile, nutFolder, scripts, units } from "./places";
import { upsName } from "./plan";
import { writingPort } from "./schema";

/** Each keeps restarting: the mesh address and a USB device may appear at any time. */
function daemon(description: string, lines: readonly string[], restart = "always"): string {
  return `[Unit]
Description=${description}
After=network.target
StartLimitIntervalSec=0

[Service]
Environment=NUT_CONFPATH=${nutFolder} LC_ALL=C
${lines.join("\n")}
Restart=${restart}
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
}

const udevMarker = "/run/croft-ups-udev";

/**
 * The driver opens the device as the user nut, and Debian 13's package does not apply its udev rules to a UPS that is already
 * plugged in. Once is enough, while the driver may restart every few seconds. A host without udev has nothing to report.
 */
const applyUdevRules =
  `[ -e ${udevMarker} ] || { udevadm control --reload 2>/dev/null && ` +
  `timeout 20 udevadm trigger --settle --subsystem-match=usb --action=change && touch ${udevMarker}; }`;

/** The binaries in /lib/nut are those that the wrappers in /sbin start if /etc/nut/nut.conf allows it. */
export const unitTexts = {
  // It forks once it has found the UPS, so a missing one fails the start.
  driver: daemon("NUT's driver for the UPS", [
    "Type=forking",
    `ExecStartPre=-/bin/sh -c '${applyUdevRules}'`,
    `ExecStart=/sbin/upsdrvctl start ${upsName}`,
  ]),
  server: daemon("NUT's server for the UPS", ["ExecStart=/lib/nut/upsd -F"]),
  // It succeeds when it has started the shutdown. Another start would remove its POWERDOWNFLAG.
  monitor: daemon("NUT's monitor of the UPS", ["ExecStart=/lib/nut/upsmon -F"], "on-failure"),
  watch: daemon("Time on battery, and metrics of the UPS", [
    `ExecStart=/bin/sh ${scripts.watch}`,
    `ExecStopPost=/bin/rm -f ${metricsFile}`,
  ]),
  recovery: `[Unit]
Description=Removal of Ceph's flags after a power outage
ConditionPathExists=${heldMarker}
After=network.target

[Service]
ExecStart=/bin/sh -c 'until sh ${scripts.release}; do sleep 5; done; rm ${heldMarker}'

[Install]
WantedBy=multi-user.target
`,
};

/** The only thing that hosts tell each other in a shutdown is whether this port is open. */
export function renderWritingSocket(host: Host): string {
  return `[Unit]
Description=Sign that this host may still write data

[Socket]
ListenStream=${inMesh(host, writingPort)}
FreeBind=yes
Accept=yes

[Install]
WantedBy=sockets.target
`;
}

/** What that socket starts for a connection, by path. */
export const writingService = {
  [`/etc/systemd/system/${units.writing.replace(".socket", "@.service")}`]:
    "[Unit]\nCollectMode=inactive-or-failed\n\n[Service]\nExecStart=/bin/true\nLogLevelMax=warning\n",
};
