import { z } from "zod";
import { shown } from "#inventory/one-line";
import { dnsLabel, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { alertsSchema, type Receivers, rulesSchema } from "./alerts-schema";

export type Monitoring = Omit<z.output<typeof schema>, "alerts"> & Receivers;
export type Logs = z.output<typeof logs>;

const duration = text((value) => {
  const [, count, unit] = /^([1-9]\d{0,3})([dwy])$/.exec(value) ?? [];
  if (count === undefined)
    return `${shown(value)} is not a duration; write days, weeks or years, like 90d, 12w or 1y`;
  // Prometheus counts nanoseconds, and does not start with more than 292 years of them.
  return unit === "y" && Number(count) > 100 ? `${value} is too long; write up to 100y` : undefined;
});

const logs = z
  .strictObject({
    keep: duration
      .default("14d")
      .describe("Retention period of logs, in days (`d`), weeks (`w`) or years (`y`)."),
    size: text((value) =>
      /^[1-9]\d{0,4}[MGT]i$/.test(value)
        ? undefined
        : `${shown(value)} is not a size; write one like 500Mi or 5Gi`,
    )
      .default("5Gi")
      .describe(
        "Disk space above which the oldest days are deleted early. The last two days are always kept. With under 1 GiB free, no logs are accepted.",
      ),
  })
  .describe(
    "Collects [the logs](../guides/monitoring.md#logs) of all hosts and containers in VictoriaLogs.",
  );

const schema = z
  .strictObject({
    keep: duration
      .default("90d")
      .describe("Retention period of metrics, in days (`d`), weeks (`w`) or years (`y`)."),
    alerts: alertsSchema.optional(),
    rules: rulesSchema.optional(),
    logs: logs.optional(),
    from: z
      .array(dnsLabel)
      .optional()
      .describe(
        "Releases that may read all metrics and silence alerts, such as a dashboard. With any, so may pods without a network policy.",
      )
      .meta({ examples: [["grafana"]] }),
    grafana: z
      .boolean()
      .default(false)
      .describe(
        "Whether to install Grafana from its own apt repository. It listens on port 3000, also in the home network.",
      ),
  })
  .describe("Prometheus and Alertmanager, on the host with the role `monitoring`.");

export const monitoringSection = section(
  "monitoring",
  schema.optional(),
  (monitoring): Monitoring | undefined => {
    if (monitoring === undefined) return undefined;
    const { keep, grafana, alerts, from, rules, logs } = monitoring;
    return { keep, grafana, ...alerts, from, rules, logs };
  },
);

declare module "#inventory/sections" {
  interface Sections {
    monitoring: typeof monitoringSection;
  }
}
