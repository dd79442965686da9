import { z } from "zod";
import { chartFile, isChartUrl, type PublishedChart } from "../../inventory/published-chart";
import { dnsLabel, named, relativePath, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { page, type Page } from "../web/page";

export interface Release {
  readonly name: string;
  readonly namespace: string;
  /** Path of a chart directory or .tgz, relative to the project. */
  readonly chart: string;
  /** Where that file came from. @default absent: the chart is the project's own */
  readonly published?: PublishedChart;
  /** Helm values, plain data. */
  readonly values: Readonly<Record<string, unknown>>;
  /**
   * How the load balancers reach it, if they do: plain HTTP (port 80) or TLS passed through (port 443), to a node port
   * on every worker. `tlsNodePort` is for port 443 beside port 80.
   */
  readonly expose?: {
    readonly port: 80 | 443;
    readonly nodePort: number;
    readonly tlsNodePort?: number | undefined;
  };
  /** Its HTTPS page. @default absent: none */
  readonly page?: Page;
}

const defaults = { namespace: "default" } as const;

const chart = text((value) => {
  if (!isChartUrl(value)) return relativePath.safeParse(value).error?.issues[0]?.message;
  // The value may contain a password, so the messages do not repeat it.
  if (value.includes("@"))
    return "has a user or password, but an inventory holds no secrets; fetch the chart with `helm pull`, and write the file's path, like charts/wiki-1.0.tgz";
  return /^(oci|https?):\/\/[\w.:[\]-]+(\/\w[\w.-]*)+$/.test(value)
    ? undefined
    : "is not a chart's URL; write one like oci://registry.example.org/charts/wiki or https://charts.example.org/wiki, which is the repository's URL and the chart's name, with its `version`";
});

const release = z
  .strictObject({
    namespace: dnsLabel
      .optional()
      .describe("Namespace to install it into, created if it does not exist.")
      .meta({ default: defaults.namespace }),
    chart: chart
      .describe(
        "Chart directory or .tgz, relative to the project; or, with a `version`, the URL of a published one: " +
          "`oci://registry.example.org/charts/wiki`, or that of a repository and the chart's name, " +
          "`https://charts.example.org/wiki`. If the values.schema.json of a chart in the project forbids unknown " +
          "values, allow `global` in it: Croft passes `global.chartDigest`.",
      )
      .meta({ examples: ["charts/visits", "oci://registry.example.org/charts/wiki"] }),
    version: version(/^v?\d+\.\d+\.\d+([-+][\w.+-]+)?$/, "1.2.3")
      .optional()
      .describe("Version of a published chart. `npx croft lock` fetches it and locks its hash.")
      .meta({ examples: ["1.2.3"] }),
    values: z
      .record(z.string(), z.unknown())
      .optional()
      .describe(
        "Helm values, as plain data. Passwords do not belong here: keep them in a Secret that you create yourself, and write its name.",
      ),
    expose: z
      .strictObject({
        port: z
          .literal([80, 443], {
            error: ({ input }) =>
              typeof input === "number"
                ? "the load balancers pass on only web pages, at ports 80 and 443; for anything else, remove `expose` and give the chart a Service of type NodePort, which answers at its node port on every node"
                : undefined,
          })
          .describe("80 for plain HTTP, 443 for TLS, which is passed through encrypted.")
          .meta({ examples: [80] }),
        nodePort: z
          .int()
          .min(30000)
          .max(32767)
          .describe(
            "NodePort of its service on every worker. The chart sets that port, so the chart's values must say the same. To rename the release, or to give its port to another one, remove it, run `pulumi up`, and only then add the new one.",
          )
          .meta({ examples: [30080] }),
        tlsNodePort: z
          .int()
          .min(30000)
          .max(32767)
          .optional()
          .describe(
            "For a release that serves both ports, as an ingress controller does: `port` is 80, and this is the NodePort for 443.",
          )
          .meta({ examples: [30443] }),
      })
      .optional()
      .describe(
        "How the load balancers reach it, on a site without `web`. Without this, they do not.",
      ),
    page: page.optional(),
  })
  .describe("A Helm release.");

export const releasesSection = section(
  named(release)
    .optional()
    .describe("Helm releases, by name (at most 53 characters), in order of installation."),
  /** In the order they are installed. */
  (releases = {}): readonly Release[] => Object.entries(releases).map(releaseOf),
);

type Words = z.infer<typeof release>;

function releaseOf([name, release]: [string, Words]): Release {
  return {
    name,
    namespace: release.namespace ?? defaults.namespace,
    ...chartOf(release),
    values: release.values ?? {},
    ...(release.expose && { expose: release.expose }),
    ...(release.page && { page: release.page }),
  };
}

function chartOf({ chart: url, version }: Words): Pick<Release, "chart" | "published"> {
  if (version === undefined) return { chart: url };
  const published = { url, version };
  return { chart: chartFile(published), published };
}
