import { z } from "zod";
import { shown } from "#inventory/one-line";
import { dnsLabel, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { sortedEntries } from "#inventory/sorted-entries";
import {
  type Alert,
  alertOf,
  alertsSchema,
  type Receivers,
  receiversOf,
  rulesSchema,
} from "./alerts-schema";

export interface Monitoring extends Receivers {
  /** Retention period of metrics, in Prometheus's syntax: "90d". */
  readonly keep: string;
  /** Whether Grafana is installed. */
  readonly grafana: boolean;
  /** The owner's alerting rules, by name. @default absent: none */
  readonly rules?: Readonly<Record<string, Alert>>;
  /** The releases whose pods may connect to Prometheus and Alertmanager. @default absent: none */
  readonly from?: readonly string[];
  /** @default absent: logs are not collected */
  readonly logs?: Logs;
}

export interface Logs {
  /** Retention period: "14d". */
  readonly keep: string;
  /** Disk space above which the oldest days are deleted: "5Gi". */
  readonly size: string;
}

const defaults = { keep: "90d", grafana: false, logs: { keep: "14d", size: "5Gi" } } as const;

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
      .optional()
      .describe("Retention period of logs, in days (`d`), weeks (`w`) or years (`y`).")
      .meta({ default: defaults.logs.keep }),
    size: text((value) =>
      /^[1-9]\d{0,4}[MGT]i$/.test(value)
        ? undefined
        : `${shown(value)} is not a size; write one like 500Mi or 5Gi`,
    )
      .optional()
      .describe(
        "Disk space above which the oldest days are deleted early. The last two days are always kept.",
      )
      .meta({ default: defaults.logs.size }),
  })
  .describe(
    "Collects the journals of all hosts and the logs of all containers in VictoriaLogs ([logs](monitoring.md#logs)).",
  );

const schema = z
  .strictObject({
    keep: duration
      .optional()
      .describe("Retention period of metrics, in days (`d`), weeks (`w`) or years (`y`).")
      .meta({ default: defaults.keep }),
    alerts: alertsSchema.optional(),
    rules: rulesSchema.optional(),
    logs: logs.optional(),
    from: z
      .array(dnsLabel)
      .optional()
      .describe(
        "Releases that may connect to Prometheus and Alertmanager, such as a dashboard. They can read all metrics, and silence alerts.",
      )
      .meta({ examples: [["grafana"]] }),
    grafana: z
      .boolean()
      .optional()
      .describe(
        "Whether to install Grafana, from Grafana's package repository on the internet. It requires a password: " +
          "`npx croft secret set grafanaPassword`.",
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
      ...receiversOf(monitoring.alerts),
      ...(monitoring.from && { from: monitoring.from }),
      ...(monitoring.rules && {
        rules: Object.fromEntries(
          sortedEntries(monitoring.rules).map(([name, rule]) => [name, alertOf(rule)]),
        ),
      }),
      ...(monitoring.logs && {
        logs: {
          keep: monitoring.logs.keep ?? defaults.logs.keep,
          size: monitoring.logs.size ?? defaults.logs.size,
        },
      }),
    },
);
