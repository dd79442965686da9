import { z } from "zod";
import { shown } from "../../inventory/one-line";
import { text } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";

export interface Monitoring {
  /** How long measurements are kept, in Prometheus's words: "90d". */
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
    return `${shown(value)} is not a time; write days, weeks or years, like 90d, 12w or 1y`;
  // Prometheus counts nanoseconds, and does not start with more than 292 years of them.
  return unit === "y" && Number(count) > 100 ? `${value} is too long; write up to 100y` : undefined;
});

/** What messages and the reference offer. */
export const exampleWebhook = "https://ntfy.example.org/home?template=alertmanager";

const webhook = text((value) => {
  // The value may contain a password, so the message does not repeat it.
  if (value.includes("@"))
    return `has a user or password, but an inventory holds no secrets; write one like ${exampleWebhook}`;
  return /^https?:\/\/[^\s/]/.test(value) && !/\s/.test(value) && URL.canParse(value)
    ? undefined
    : `${shown(value)} is not a web address; write one like ${exampleWebhook}`;
});

const words = z
  .strictObject({
    keep: duration
      .optional()
      .describe("How long measurements are kept: days, weeks or years.")
      .meta({ default: defaults.keep }),
    alerts: z
      .strictObject({
        webhook: webhook
          .describe(
            "URL that Alertmanager sends each alert to, as JSON. ntfy makes messages of it with `?template=alertmanager`; Discord, Pushover and Slack do not take it.",
          )
          .meta({ examples: [exampleWebhook] }),
      })
      .optional()
      .describe("Where alerts go. Without this, they only show in Prometheus and Alertmanager."),
    grafana: z
      .boolean()
      .optional()
      .describe(
        "Whether Grafana is installed too, from its own package source on the internet. Needs a password: `pulumi config set --secret grafanaPassword`.",
      )
      .meta({ default: defaults.grafana }),
  })
  .describe(
    "Prometheus and Alertmanager on the host with the role monitoring, for the whole site.",
  );

export const monitoringSection = section(
  words.optional(),
  (monitoring): Monitoring | undefined =>
    monitoring && {
      keep: monitoring.keep ?? defaults.keep,
      grafana: monitoring.grafana ?? defaults.grafana,
      ...(monitoring.alerts && { webhook: monitoring.alerts.webhook }),
    },
);
