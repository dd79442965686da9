import { z } from "zod";
import { isMapping } from "../../inventory/is-mapping";
import {
  chartFile,
  chartVersionPattern,
  isChartUrl,
  type PublishedChart,
} from "../../inventory/published-chart";
import { dnsLabel, named, relativePath, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { valueAt } from "../../inventory/source";
import { didYouMean } from "../../inventory/suggest";
import type { Rendering } from "./charts/rendering";
import { type Container, planContainers } from "./containers/containers";
import { type Allowance, allowField } from "./schema/allowances";
import {
  chartFields,
  type ChartSettings,
  chartSettingsOf,
  releaseMetricsField,
} from "./schema/chart";
import { container, containerFields } from "./schema/container";
import { numberOrText, secondsOf } from "./schema/quantities";
import { exposeFields, type Reach, reachOf } from "./schema/expose";
import { type NetworkPolicyConfig, networkPolicyField } from "./schema/network-policy";
import { type Page, pageField, pagesOf } from "./schema/page";

export interface Release extends Reach, ChartSettings {
  readonly name: string;
  readonly namespace: string;
  /** Whether it is a chart that does not write its `namespace`. @default absent: it is not */
  readonly hasImpliedNamespace?: true;
  /**
   * Path of a chart directory or .tgz, relative to the project. @default absent: it has `programs`
   */
  readonly chart?: string;
  /**
   * The folder of plain manifests that `withRenderedCharts` has made this chart from.
   * @default absent: none
   */
  readonly manifests?: string;
  /** From `withRenderedCharts`. @default absent: nothing is known about the chart's objects */
  readonly rendering?: Rendering;
  /** As written. @default absent: see `helmSecondsOf` */
  readonly timeoutSeconds?: number;
  /** In name order. @default absent: it has a `chart` */
  readonly programs?: readonly Container[];
  /** Where each of its secrets comes from, by name. @default absent: it has none */
  readonly secrets?: Readonly<Record<string, "generated" | "given">>;
  /** Where that file came from. @default absent: the chart is the project's own */
  readonly published?: PublishedChart;
  /** Helm values, plain data. */
  readonly values: Readonly<Record<string, unknown>>;
  /** Its ingress routes, in the order in which they are written. */
  readonly pages: readonly Page[];
  /** As written. @default absent: no exceptions */
  readonly networkPolicy?: NetworkPolicyConfig;
  /** @default absent: none */
  readonly allow?: readonly Allowance[];
  /** Names of the releases that must be ready before it is installed. @default absent: none */
  readonly after?: readonly string[];
}

const chart = text((value) => {
  if (!isChartUrl(value)) return relativePath.safeParse(value).error?.issues[0]?.message;
  // The value may contain a password, so the messages do not repeat it.
  if (value.includes("@"))
    return "has a user or password, but an inventory holds no secrets; fetch the chart with `helm pull`, and write the file's path, like charts/wiki-1.0.tgz";
  return /^(oci|https?):\/\/[\w.:[\]-]+(\/\w[\w.-]*)+$/.test(value)
    ? undefined
    : "is not a chart's URL; write one like oci://registry.example.org/charts/wiki or https://charts.example.org/wiki, which is the repository's URL and the chart's name, with its `version`";
});

const origins = ["generated", "given"] as const;

// The value may be the secret itself, so the message does not repeat it.
const origin = z.enum(origins, {
  error: ({ input }) =>
    `must name the secret's source, since an inventory holds no secret values; ${didYouMean(typeof input === "string" ? input : "", origins)}`,
});

const release = z
  .strictObject({
    namespace: dnsLabel
      .optional()
      .describe("Its namespace, which is created if necessary. The default is the release's name.")
      .meta({ examples: ["wiki"] }),
    chart: chart
      .optional()
      .describe(
        "A chart directory, a .tgz or a folder of manifests, relative to the project, or a URL with a `version`: " +
          "an OCI reference, or a repository followed by the chart's name (`https://charts.example.org/wiki`). A " +
          "chart in the project must accept the value `global.chartDigest`.",
      )
      .meta({ examples: ["charts/visits", "oci://registry.example.org/charts/wiki"] }),
    version: version(chartVersionPattern, "1.2.3")
      .optional()
      .describe(
        "Version of a published chart. `npx croft lock` downloads the chart and pins its hash.",
      )
      .meta({ examples: ["1.2.3"] }),
    ...containerFields,
    metrics: releaseMetricsField,
    programs: named(container)
      .optional()
      .describe("Several containers by name, instead of a single `image`.")
      .meta({ examples: [{ db: { image: "docker.io/library/mariadb:11.8" } }] }),
    secrets: z
      .record(z.string(), origin)
      .optional()
      .describe(
        "[Secrets](../guides/applications.md#secrets) by name, each `generated` or `given`. Another release refers " +
          "to one as `$(secret:RELEASE.NAME)`. A chart can also read them from the Secret `RELEASE-secrets`.",
      )
      .meta({ examples: [{ password: "generated" }] }),
    values: z
      .record(z.string(), z.unknown())
      .optional()
      .describe(
        "Helm values. Write a secret as `$(secret:NAME)`. `null` removes a default of the chart.",
      ),
    ...chartFields,
    timeout: numberOrText(
      (value) => secondsOf(value) <= 86_400,
      "is not a duration of at most a day; write one like 90s or 15m",
    )
      .optional()
      .describe("How long a run waits for the pods to become ready, and for each hook of a chart.")
      .meta({ default: "5m", examples: ["15m"] }),
    ...exposeFields,
    page: pageField,
    networkPolicy: networkPolicyField,
    allow: allowField,
    after: z
      .array(dnsLabel)
      .optional()
      .describe(
        "Releases that must be ready before this one is installed or upgraded, such as an operator whose custom " +
          "resources it uses. They are uninstalled after it.",
      )
      .meta({ examples: [["mosquitto"]] }),
  })
  .describe(
    "A Helm release, defined by a `chart`, an `image`, a `build`, or several containers in `programs`.",
  );

export const releasesSection = section(
  "releases",
  named(release)
    .optional()
    .describe(
      "Helm releases, by name (at most 53 characters). One waits for another only if it says `after`.",
    ),
  /** In the order in which they are written. */
  (releases = {}): readonly Release[] => Object.entries(releases).map(releaseOf),
);

type ReleaseConfig = z.infer<typeof release>;

/**
 * The releases from charts that the schema accepts.
 * @param inventory as parsed from YAML; it may have faults
 */
export function chartReleasesIn(inventory: unknown): Release[] {
  return Object.entries(valueAt(inventory, ["releases"]) ?? {}).flatMap(([name, written]) => {
    const { data } = release.safeParse(written);
    return data?.chart === undefined || !dnsLabel.safeParse(name).success
      ? []
      : releaseOf([name, data]);
  });
}

function releaseOf([name, release]: [string, ReleaseConfig]): Release {
  const { chart, version, secrets = {} } = release;
  return {
    name,
    namespace: namespaceOf(name, release),
    ...(chart !== undefined && release.namespace === undefined && { hasImpliedNamespace: true }),
    ...(chart === undefined
      ? { programs: containersOf(name, release) }
      : { ...chartOf(chart, version), ...chartSettingsOf(name, release) }),
    ...(release.timeout !== undefined && { timeoutSeconds: secondsOf(String(release.timeout)) }),
    ...(Object.keys(secrets).length > 0 && { secrets }),
    values: withoutNullsInLists(release.values ?? {}),
    ...reachOf(release),
    ...(release.networkPolicy && { networkPolicy: release.networkPolicy }),
    ...(release.allow && { allow: release.allow }),
    ...(release.after && { after: release.after }),
    pages: pagesOf(name, release.page),
  };
}

/**
 * Containers have names like "db", which would collide in a shared namespace, and a chart is best
 * isolated in its own.
 */
export function namespaceOf(name: string, { namespace }: Pick<ReleaseConfig, "namespace">): string {
  return namespace ?? name;
}

function containersOf(release: string, config: ReleaseConfig): Container[] {
  const { page, programs = { [release]: config } } = config;
  const pagePorts = (name: string) =>
    pagesOf(release, page).flatMap(({ service, port }) => (service === name ? [port] : []));
  return planContainers(programs, pagePorts, release);
}

function chartOf(url: string, version: string | undefined): Pick<Release, "chart" | "published"> {
  if (version === undefined) return { chart: url };
  const published = { url, version };
  return { chart: chartFile(published), published };
}

/**
 * Helm's values without the keys that are null inside a list. Pulumi's plugin panics on one when
 * the list changes. Helm replaces a list whole, so unlike a null elsewhere, it deletes no default
 * of the chart.
 * @see pulumi-kubernetes, issue 4734
 */
function withoutNullsInLists<Value>(value: Value, isInList = false): Value {
  if (Array.isArray(value))
    return value.map((item: unknown) => withoutNullsInLists(item, true)) as Value;
  if (!isMapping(value)) return value;
  const entries = Object.entries(value)
    .filter(([, inner]) => inner !== null || !isInList)
    .map(([key, inner]) => [key, withoutNullsInLists(inner, isInList)]);
  return Object.fromEntries(entries) as Value;
}

declare module "#inventory/sections" {
  interface Sections {
    releases: typeof releasesSection;
  }
}
