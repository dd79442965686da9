import type { Host } from "#inventory/site";
import { inMesh, localPorts, ports } from "../../common/metrics-ports";
import type { Logs } from "../monitoring/schema";

/** Where upstream's archives are unpacked. */
export const binariesFolder = "/usr/local/lib/croft/victoria-logs";

/** VictoriaLogs has no login, so only the monitoring host itself can query it. */
export const logsUrl = `http://127.0.0.1:${localPorts.logs}`;

export const intakeUrl = (server: Host) => `http://${inMesh(server, ports.logsIntake)}`;

export const uploadFile = "/etc/systemd/journal-upload.conf.d/croft.conf";

/** @see journal-upload.conf(5) */
export function renderUpload(server: Host): string {
  return `[Upload]\nURL=${intakeUrl(server)}/insert/journald\n`;
}

/** It exits whenever the server is away, and continues where it stopped. */
export const uploadDropIn = `[Unit]
StartLimitIntervalSec=0

[Service]
Restart=always
RestartSec=30
`;

/** The options of every vlagent. Its defaults are made for large servers. */
export function agentOptions(url: string, folder: string): string[] {
  return [
    `-remoteWrite.url=${url}/insert/native`,
    `-tmpDataPath=${folder}`,
    // The smallest buffer that it supports, for the time in which the server is away.
    "-remoteWrite.maxDiskUsagePerURL=500MB",
    "-remoteWrite.queues=1",
    "-remoteWrite.maxBlockSize=1MiB",
    "-memory.allowedBytes=8MiB",
    "-enableTCP6",
    "-loggerLevel=WARN",
    // A line in JSON need not have a message.
    "-defaultMsgValue=-",
  ];
}

/** Makes Go collect garbage early. It is no hard limit. */
export const agentMemory = "20MiB";

/** @param command no part has a space, a quote or a percent sign */
function renderUnit(name: string, description: string, memory: string, command: readonly string[]) {
  return `[Unit]
Description=${description}
StartLimitIntervalSec=0

[Service]
DynamicUser=yes
StateDirectory=${name}
Environment=GOMEMLIMIT=${memory}
ExecStart=${binariesFolder}/${command.join(" ")}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`;
}

/**
 * Fields of each journal entry that take more space than the message, and that nobody searches for.
 */
const ignoredFields = [
  ...[
    "_CAP_EFFECTIVE",
    "_CMDLINE",
    "_SELINUX_CONTEXT",
    "_SOURCE_*",
    "_STREAM_ID",
    "_SYSTEMD_CGROUP",
  ],
  ...["_SYSTEMD_INVOCATION_ID", "_SYSTEMD_SLICE", "CODE_*", "SYSLOG_RAW", "SYSLOG_TIMESTAMP"],
];

/**
 * The units of the log server by name: VictoriaLogs, and in front of it a vlagent that accepts logs
 * from the mesh but answers no queries. Every pod can reach the mesh, and must not read the logs of
 * others.
 * @see docs.victoriametrics.com, "VictoriaLogs" and "vlagent"
 */
export function renderServerUnits(server: Host, { keep, size }: Logs): Record<string, string> {
  const [storage, intake] = ["victoria-logs", "victoria-logs-intake"];
  return {
    [storage]: renderUnit(storage, "VictoriaLogs", "80MiB", [
      "victoria-logs-prod",
      `-httpListenAddr=127.0.0.1:${localPorts.logs}`,
      `-storageDataPath=/var/lib/${storage}`,
      `-retentionPeriod=${keep}`,
      `-retention.maxDiskSpaceUsageBytes=${size}B`,
      // The last two days are kept whatever their size, and must not fill the disk.
      "-storage.minFreeDiskSpaceBytes=1GiB",
      "-memory.allowedBytes=48MiB",
      // Spares an SD card. A crash loses the logs of this time.
      "-inmemoryDataFlushInterval=30s",
      "-defaultMsgValue=-",
      "-loggerLevel=WARN",
    ]),
    [intake]: renderUnit(intake, "Accepts logs for VictoriaLogs", agentMemory, [
      "vlagent-prod",
      `-httpListenAddr=${inMesh(server, ports.logsIntake)}`,
      ...agentOptions(logsUrl, `/var/lib/${intake}`),
      // The inventory knows a host by this address, but not by the name that it gives itself.
      "-journald.useRemoteIP",
      `-journald.ignoreFields=${ignoredFields.join(",")}`,
      // Not by unit: each login and each change of Croft's has one of its own.
      "-journald.streamFields=_HOSTNAME,SYSLOG_IDENTIFIER",
    ]),
  };
}
