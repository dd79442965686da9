import { ports } from "../../common/metrics-ports";
import type { Layer, PreparationOf } from "../../layer";
import { daemonsOf } from "./daemons";
import { alertsTopic } from "./health";
import { grafanaFaults, receiverFaults } from "./plan";
import { monitoringSection } from "./schema";
import { monitoringFindings, monitoringListeners } from "./validate";

/**
 * Timers of these collectors give the node exporter metrics on SMART, pending updates and reboots.
 */
const collectors = ["prometheus-node-exporter-collectors", "smartmontools"];

const collectorFiles = {
  // smartd comes with smartctl, and would fail on a host without disks that it knows. See
  // smartd(8), --quit.
  "/etc/default/smartmontools": 'smartd_opts="--quit=never"\n',
  // The timer's own conditions leave out hosts with NVMe disks alone.
  "/etc/systemd/system/prometheus-node-exporter-smartmon.timer.d/10-croft.conf":
    "[Unit]\nConditionPathExistsGlob=|/dev/nvme*\n",
};

const prepareMonitoring: PreparationOf = (site, host) => {
  const daemons = daemonsOf(site, host);
  const watches = host.roles.includes("monitoring");
  return {
    ...(watches ? { memoryMiB: site.monitoring?.grafana ? 768 : 512 } : {}),
    ...(watches && site.monitoring?.grafana && { privatePorts: [ports.grafana] }),
    packages: [
      ...daemons.flatMap(({ name, unitText }) => (unitText === undefined ? [name] : [])),
      ...(daemons.length > 0 ? collectors : []),
      ...(daemons.some(({ name }) => name.endsWith("-metrics")) ? ["socat"] : []),
    ],
    // A package starts its daemon at once, and with the packaged configuration it would listen on
    // all addresses.
    files: Object.assign(
      {},
      ...daemons.map(({ files }) => files),
      site.monitoring && collectorFiles,
    ),
  };
};

export const monitoringLayer: Layer = {
  section: monitoringSection,
  findings: monitoringFindings,
  listeners: monitoringListeners,
  preparation: prepareMonitoring,
  secrets: {
    alertWebhookUrl: "URL of the alerts' webhook, with `webhook: secret`.",
    alertMailPassword: "Password of the SMTP account that sends alerts.",
    alertTelegramToken: "Token of the Telegram bot that sends alerts.",
    alertDiscordUrl: "URL of the Discord webhook that receives alerts.",
    alertHeartbeatUrl: "URL of the [heartbeat](../guides/monitoring.md), with `heartbeat: secret`.",
    grafanaPassword: "Password of the user `admin` in [Grafana](../guides/monitoring.md).",
  },
  secretFaults: (site, secrets) => [
    ...grafanaFaults(site, secrets),
    ...receiverFaults(site, secrets),
  ],
  status: { alerts: alertsTopic },
};
