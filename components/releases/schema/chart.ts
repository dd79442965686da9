import { z } from "zod";
import { dnsLabel, oneOf, relativePath } from "#inventory/schema/texts";
import { containerDefaults, containerFields, diskPath } from "./container";
import { type Audience, audiences } from "./page";

/** The settings that only a release from a chart has. */
export interface ChartSettings {
  /** Who may visit its own Ingresses. @default absent: the home network and the mesh */
  readonly ingressFrom?: Audience;
  /** @default absent: it is not scraped */
  readonly metrics?: { readonly service: string; readonly port: number; readonly path: string };
  /** @default absent: it is rendered before Helm runs */
  readonly prerender?: false;
  /** @default absent: a run fails if one of its web apps does not answer */
  readonly healthcheck?: "none";
  /** The worker with its claims. @default absent: see `localPlaceOf` */
  readonly host?: string;
  /** @default absent: the usual one of that worker */
  readonly disk?: string;
}

export const chartFields = {
  valuesFiles: z
    .array(relativePath)
    .optional()
    .describe(
      "Files with Helm values, relative to the project. Later files override earlier ones, and `values` overrides them all.",
    )
    .meta({ examples: [["values/wiki.yaml"]] }),
  ingressFrom: oneOf(audiences)
    .optional()
    .describe(
      "Who may visit the chart's [own Ingresses](../guides/charts.md#what-croft-adds-to-helm). It requires a `web` section.",
    )
    .meta({ default: "home", examples: ["internet"] }),
  disk: diskPath
    .optional()
    .describe(
      "Mount point or folder of [another disk](../guides/volumes.md), which gets the chart's claims.",
    )
    .meta({ examples: ["/mnt/big"] }),
  prerender: z
    .boolean()
    .optional()
    .describe(
      "`false` for a chart that [cannot be rendered](../guides/charts.md#a-chart-that-cannot-be-rendered) before it is installed.",
    )
    .meta({ default: true, examples: [false] }),
};

export const releaseMetricsField = containerFields.metrics
  .unwrap()
  .extend({
    service: dnsLabel
      .optional()
      .describe(
        "For a chart, the Service whose pods are scraped. `port` is then a port of this Service. The default is the release's name.",
      )
      .meta({ examples: ["wiki-metrics"] }),
  })
  .optional()
  .describe(
    "Makes Prometheus [scrape the container, or a Service of the chart](../guides/monitoring.md#metrics-of-applications).",
  )
  .meta({ examples: [{ port: 9100 }] });

type Written = z.infer<
  z.ZodObject<
    typeof chartFields &
      Pick<typeof containerFields, "healthcheck" | "host"> & { metrics: typeof releaseMetricsField }
  >
>;

export function chartSettingsOf(
  release: string,
  { ingressFrom, metrics, prerender, host, disk, healthcheck }: Written,
): ChartSettings {
  const { service = release, path = containerDefaults.metricsPath } = metrics ?? {};
  return {
    ...(host && { host }),
    ...(disk && { disk }),
    ...(healthcheck === "none" && { healthcheck }),
    ...(ingressFrom && { ingressFrom }),
    ...(metrics && { metrics: { service, port: metrics.port, path } }),
    ...(prerender === false && { prerender }),
  };
}
