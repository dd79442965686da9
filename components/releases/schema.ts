import { z } from "zod";
import { chartFile, isChartUrl, type PublishedChart } from "../../inventory/published-chart";
import { dnsLabel, named, relativePath, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { didYouMean } from "../../inventory/suggest";
import { type Reach, reachOf, exposeFields } from "./expose-schema";
import { sortedEntries } from "../../inventory/sorted-entries";
import { page, type Page } from "./page-schema";
import { type Allowance, allowField } from "./allowances";
import { program, programFields } from "./container-schema";
import { type Container, containerOf } from "./containers";

export interface Release extends Reach {
  readonly name: string;
  readonly namespace: string;
  /** Path of a chart directory or .tgz, relative to the project. @default absent: it has `programs` */
  readonly chart?: string;
  /** In name order. @default absent: it has a `chart` */
  readonly programs?: readonly Container[];
  /** Where each of its passwords comes from, by name. @default absent: it has none */
  readonly secrets?: Readonly<Record<string, "generated" | "given">>;
  /** Where that file came from. @default absent: the chart is the project's own */
  readonly published?: PublishedChart;
  /** Helm values, plain data. */
  readonly values: Readonly<Record<string, unknown>>;
  /** Its HTTPS page. @default absent: none */
  readonly page?: Page;
  /** @default absent: none */
  readonly allow?: readonly Allowance[];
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

const origins = ["generated", "given"] as const;

// The value may be the password itself, so the message does not repeat it.
const origin = z.enum(origins, {
  error: ({ input }) =>
    `says where a password comes from, since an inventory holds none; ${didYouMean(typeof input === "string" ? input : "", origins)}`,
});

const release = z
  .strictObject({
    namespace: dnsLabel
      .optional()
      .describe(
        "Namespace to install it into, created if it does not exist. Without this, a release from images has one of its own name.",
      )
      .meta({ default: defaults.namespace }),
    chart: chart
      .optional()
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
    ...programFields,
    programs: named(program)
      .optional()
      .describe("Several programs by name, in place of one `image`.")
      .meta({ examples: [{ db: { image: "docker.io/library/mariadb:11.8" } }] }),
    secrets: z
      .record(z.string(), origin)
      .optional()
      .describe(
        "Passwords by name: `generated` from the stack's `croft:secretSeed`, or `given` as its `croft:RELEASE.NAME`. " +
          "`$(secret:NAME)` stands for one in `environment`, `files` and `values`, and `$(secret:RELEASE.NAME)` for " +
          "one of another release. A chart also finds them in the Secret `RELEASE-secrets`.",
      )
      .meta({ examples: [{ password: "generated" }] }),
    values: z
      .record(z.string(), z.unknown())
      .optional()
      .describe(
        "Helm values, as plain data. Passwords do not belong here: write `$(secret:NAME)` for one of the `secrets`.",
      ),
    ...exposeFields,
    page: page.optional(),
    allow: allowField,
  })
  .describe("A Helm release: of a `chart`, an `image`, or several `programs`.");

export const releasesSection = section(
  named(release)
    .optional()
    .describe("Helm releases, by name (at most 53 characters), in order of installation."),
  /** In the order they are installed. */
  (releases = {}): readonly Release[] => Object.entries(releases).map(releaseOf),
);

type Words = z.infer<typeof release>;

function releaseOf([name, release]: [string, Words]): Release {
  const { chart, version, secrets = {} } = release;
  return {
    name,
    namespace: namespaceOf(name, release),
    ...(chart === undefined ? { programs: programsOf(name, release) } : chartOf(chart, version)),
    ...(Object.keys(secrets).length > 0 && { secrets }),
    values: release.values ?? {},
    ...reachOf(release),
    ...(release.allow && { allow: release.allow }),
    ...(release.page && { page: { ...release.page, service: release.page.service ?? name } }),
  };
}

/** Programs have names like "db", which would meet in a common namespace. */
export function namespaceOf(
  name: string,
  { namespace, chart }: Pick<Words, "namespace" | "chart">,
): string {
  return namespace ?? (chart === undefined ? name : defaults.namespace);
}

function programsOf(release: string, words: Words): Container[] {
  const { page, programs = { [release]: { ...words, image: words.image! } } } = words;
  return sortedEntries(programs).map(([name, own]) =>
    containerOf(name, own, name === (page?.service ?? release) ? page?.port : undefined),
  );
}

function chartOf(url: string, version: string | undefined): Pick<Release, "chart" | "published"> {
  if (version === undefined) return { chart: url };
  const published = { url, version };
  return { chart: chartFile(published), published };
}
