import type { Layer } from "../../layer";
import { alertsTopic } from "./health";
import { grafanaFaults, receiverFaults } from "./plan";
import { prepareMonitoring } from "./prepare";
import { monitoringSection } from "./schema";
import { monitoringFindings, monitoringListeners } from "./validate";

export const monitoringLayer: Layer = {
  section: monitoringSection,
  findings: monitoringFindings,
  listeners: monitoringListeners,
  preparation: prepareMonitoring,
  secrets: {
    alertWebhookUrl:
      "URL of the [alerts' webhook](monitoring.md#receivers), with `webhook: secret`.",
    alertMailPassword: "Password of the SMTP account that [sends alerts](monitoring.md#receivers).",
    alertTelegramToken: "Token of the Telegram bot that [sends alerts](monitoring.md#receivers).",
    alertDiscordUrl: "URL of the Discord webhook that [receives alerts](monitoring.md#receivers).",
    alertHeartbeatUrl:
      "URL of the [heartbeat](monitoring.md#the-heartbeat), with `heartbeat: secret`.",
    grafanaPassword: "Password of the user `admin` in [Grafana](monitoring.md).",
  },
  secretFaults: (site, secrets) => [
    ...grafanaFaults(site, secrets),
    ...receiverFaults(site, secrets),
  ],
  status: { alerts: alertsTopic },
};
