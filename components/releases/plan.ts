import type { ChartFiles } from "./charts/files";
import { privateRegistries, renderContainers, renderSecret } from "./render";
import type { RenderContext } from "./render/values";
import type { Release } from "./schema";
import { pullSecretOf, secretsRelease, stringsIn } from "./secrets/secrets";

/** A release as Helm gets it. */
export type ChartRelease = Omit<ReleasePlan, "after"> & Pick<Release, "published" | "after">;

/** Arguments of a Helm release, except where the cluster is. */
export interface ReleasePlan {
  readonly name: string;
  readonly namespace: string;
  readonly chart: string;
  readonly values: Readonly<Record<string, unknown>>;
  /**
   * For Croft's own chart, which fills in secrets itself: the release that names them.
   * @default absent: another chart
   */
  readonly secretsOf?: string;
  /**
   * For Croft's own chart: the registries whose logins its image pull secret has.
   * @default absent: it has none
   */
  readonly registries?: readonly string[];
  /** Names of the releases that must be installed before this one. */
  readonly after: readonly string[];
}

/**
 * Assigns Croft's own chart to releases from images. The same chart creates the Secrets of any
 * other chart, in a separate release before it, because they must exist first, in a namespace that
 * Helm creates.
 *
 * @param ownChart path of charts/programs
 */
export function withCharts(
  releases: readonly Release[],
  ownChart: string,
  context: RenderContext,
): ChartRelease[] {
  return releases.flatMap((release): ChartRelease[] => {
    const { name, namespace, chart, programs = [], secrets, after } = release;
    const usesPullSecret = stringsIn(release.values).includes(pullSecretOf(name));
    const registries = usesPullSecret ? context.registries : privateRegistries(programs, context);
    const own = {
      namespace,
      chart: ownChart,
      secretsOf: name,
      ...(after && { after }),
      ...(registries.length > 0 && { registries }),
    };
    if (chart === undefined) return [{ ...own, name, values: renderContainers(programs, context) }];
    if (secrets === undefined && registries.length === 0) return [{ ...release, chart }];
    const values = renderSecret(name, Object.keys(secrets ?? {}));
    return [
      { ...own, name: secretsRelease(name), values },
      { ...release, chart, after: [secretsRelease(name)] },
    ];
  });
}

/**
 * By release. A published chart has none, since it never changes without its version, and may
 * forbid values that it does not know.
 */
export function chartDigests(
  releases: readonly ChartRelease[],
  { own, ofReleases }: ChartFiles,
): Record<string, string> {
  const digestOf = ({ name, secretsOf, values }: ChartRelease) => {
    if (secretsOf === undefined) return ofReleases[name]!.digest;
    return "jobs" in values ? own.digest : own.digestWithoutJobs;
  };
  return Object.fromEntries(
    releases
      .filter(({ published }) => published === undefined)
      .map((release) => [release.name, digestOf(release)]),
  );
}

/**
 * The releases in the inventory's order, except that those named in an `after` move up before it.
 *
 * @param digests hex SHA-256 of the project's own charts by release name. It becomes the value
 * `global.chartDigest`, which
 *   no template reads, so that an edited chart shows as a difference in the preview
 */
export function planReleases(
  releases: readonly ChartRelease[],
  digests: Readonly<Record<string, string>>,
): readonly ReleasePlan[] {
  return inOrder(releases).map((release) => ({
    name: release.name,
    namespace: release.namespace,
    chart: release.chart,
    values: withChartDigest(release.values, digests[release.name]),
    ...(release.secretsOf && { secretsOf: release.secretsOf }),
    ...(release.registries && { registries: release.registries }),
    after: release.after ?? [],
  }));
}

/** Each after those that its `after` names, as far as there is no cycle. */
export function inOrder<One extends Pick<Release, "name" | "after">>(
  releases: readonly One[],
): One[] {
  const [seen, ordered] = [new Set<One>(), new Set<One>()];
  const add = (release: One) => {
    if (seen.has(release)) return;
    seen.add(release);
    releases.filter(({ name }) => release.after?.includes(name)).forEach(add);
    ordered.add(release);
  };
  releases.forEach(add);
  return [...ordered];
}

export function withChartDigest(
  values: Readonly<Record<string, unknown>>,
  chartDigest: string | undefined,
): Record<string, unknown> {
  if (chartDigest === undefined) return { ...values };
  const global = values["global"];
  const own = typeof global === "object" && global !== null ? global : {};
  return { ...values, global: { ...own, chartDigest } };
}
