import { z } from "zod";
import { shown } from "../../inventory/one-line";
import { text } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Monitoring {
  /** Retention period of metrics, in Prometheus's syntax: "90d". */
  readonly keep: string;
  /** URL that alerts are sent to. @default absent: they only show in Prometheus and Alertmanager */
  readonly webhook?: string;
  /** Whether Grafana is installed. */
  readonly grafana: boolean;
}

const defaults = { keep: "90d", grafana: false } as const;

const duration = text((value) => {
  const [, count, unit] = /^([1-9]\d{0,3})([dwy])$/.exec(value) ?? [];
  if (count === undefined)
    return `${shown(value)} is not a duration; write days, weeks or years, like 90d, 12w or 1y`;
  // Prometheus counts nanoseconds, and does not start with more than 292 years of them.
  return unit === "y" && Number(count) > 100 ? `${value} is too long; write up to 100y` : undefined;
});

/** The example in messages and in the reference. */
export const exampleWebhook = "https://ntfy.example.org/home?template=alertmanager";

const webhook = text((value) => {
  // The value may contain a password, so the message does not repeat it.
  if (value.includes("@"))
    return `has a user or password, but an inventory holds no secrets; write one like ${exampleWebhook}`;
  return /^https?:\/\/[^\s/]/.test(value) && !/\s/.test(value) && URL.canParse(value)
    ? undefined
    : `${shown(value)} is not an HTTP or HTTPS URL; write one like ${exampleWebhook}`;
});

const schema = z
  .strictObject({
    keep: duration
      .optional()
      .describe("Retention period of metrics, in days (`d`), weeks (`w`) or years (`y`).")
      .meta({ default: defaults.keep }),
    alerts: z
      .strictObject({
        webhook: webhook
          .describe(
            "Webhook URL to which Alertmanager posts each alert as JSON. ntfy turns it into a notification with " +
              "`?template=alertmanager`. Discord, Pushover and Slack do not accept this format.",
          )
          .meta({ examples: [exampleWebhook] }),
      })
      .optional()
      .describe(
        "Alert notifications. Without this section, alerts are only visible in Prometheus and Alertmanager.",
      ),
    grafana: z
      .boolean()
      .optional()
      .describe(
        "Whether to install Grafana, from Grafana's package repository on the internet. It requires a password: " +
          "`pulumi config set --secret grafanaPassword`.",
      )
      .meta({ default: defaults.grafana }),
  })
  .describe(
    "Monitoring of the entire site by Prometheus and Alertmanager, which run on the host with the role " +
      "`monitoring`.",
  );

export const monitoringSection = section(
  schema.optional(),
  (monitoring): Monitoring | undefined =>
    monitoring && {
      keep: monitoring.keep ?? defaults.keep,
      grafana: monitoring.grafana ?? defaults.grafana,
      ...(monitoring.alerts && { webhook: monitoring.alerts.webhook }),
    },
);
