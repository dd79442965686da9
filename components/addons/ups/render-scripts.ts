import type { Host } from "#inventory/site";
import { quote, shellScripts } from "#provider/shell-file";
import { inMesh } from "../../common/metrics-ports";
import { nodeConstants } from "../../kubernetes/live/shell";
import { holdCommands } from "../power/ceph-flags";
import { LAST_SECONDS } from "../power/switch";
import { EXECUTE } from "../../storage/live/session";
import { heldMarker, metricsFile, nutFolder, powerDownFlag, scripts, units } from "./places";
import { STAGE_SECONDS, upsName, type UpsPlan } from "./plan";
import { writingPort } from "./schema";

const SHUT_DOWN = shellScripts(__dirname, "shutdown.sh", {
  ...nodeConstants,
  HELD_MARKER: heldMarker,
  HOLD_SCRIPT: scripts.hold,
  RECOVERY_UNIT: units.recovery,
  WRITING_PORT: writingPort,
  WRITING_UNIT: units.writing,
})("shut_down");

const WATCH = shellScripts(__dirname, "watch.sh", { METRICS_FILE: metricsFile })("watch_ups");

const variables = (values: Readonly<Record<string, string | number>>) =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${quote(String(value))}\n`)
    .join("");

const listed = (hosts: readonly Host[]) =>
  hosts.map(({ name, meshAddress }) => `${name}=${meshAddress}`).join(" ");

/** One host's part in the shutdown. */
export function renderShutdown(plan: UpsPlan, host: Host): string {
  const stage = plan.stages.findIndex((hosts) => hosts.includes(host));
  const values = {
    others: listed(plan.hosts.filter((other) => other !== host)),
    earlier: listed(plan.stages.slice(0, stage).flat()),
    settle_seconds: plan.settleSeconds,
    turn_seconds: stage * STAGE_SECONDS,
    last_seconds: plan.own?.host === host.name && stage > 0 ? LAST_SECONDS : 0,
  };
  return variables(values) + SHUT_DOWN;
}

export function renderWatch({ address, own, neededSeconds }: UpsPlan): string {
  return variables({ ups: address, after: own?.afterSeconds ?? "", needed: neededSeconds }) + WATCH;
}

const onCeph = (hold: boolean) =>
  `printf '%s' ${quote(JSON.stringify(holdCommands(hold)))} | ${EXECUTE}\n`;

/** By path. */
export const cephScripts = { [scripts.hold]: onCeph(true), [scripts.release]: onCeph(false) };

/**
 * It does not ask whether mains power is back: the hosts are off, and only a power cycle starts
 * them.
 */
export const cutScript = `#!/bin/sh
export NUT_CONFPATH=${nutFolder}
[ ! -e ${powerDownFlag} ] || exec /sbin/upsdrvctl shutdown
`;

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
 * The driver opens the device as the user nut, and Debian 13's package does not apply its udev
 * rules to a UPS that is already plugged in. Once is enough, while the driver may restart every few
 * seconds. A host without udev has nothing to report.
 */
const applyUdevRules =
  `[ -e ${udevMarker} ] || { udevadm control --reload 2>/dev/null && ` +
  `timeout 20 udevadm trigger --settle --subsystem-match=usb --action=change && touch ${udevMarker}; }`;

/**
 * The binaries in /lib/nut are those that the wrappers in /sbin start if /etc/nut/nut.conf allows
 * it.
 */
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
