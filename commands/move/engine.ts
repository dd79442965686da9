import { loadArtifacts } from "../../artifacts/load";
import { withBuiltTags } from "../../components/addons/builds";
import { releaseNamed } from "../../components/data/recovery";
import {
  chartMetadata,
  dataRefusals,
  imageFaults,
  imagesOf,
  planChart,
  planDataPlaces,
  type Release,
  renderContainers,
  renderContextOf,
  versionsOf,
} from "../../components/releases";
import { guardTarget, releaseTargets, volumeTargets } from "../../components/site/partial-runs";
import { UsageError } from "../command-line";
import { converge, requireUnlocked } from "../engine/converge";
import { previewOf } from "../engine/pulumi";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { checkVersions } from "./prepare";
import { runPulumi } from "../pulumi-cli";
import { dataPlacesIn, exportState } from "../stack-state";

/** Pulumi, limited to some releases and to what records where their volumes are. */
export interface Engine {
  /** Checks that `apply` would not upgrade the release. @returns what pulls its images @throws UsageError */
  check(release: Release): Promise<() => Promise<void>>;
  /** @throws UsageError if another run of Pulumi has locked the stack */
  requireUnlocked(): Promise<void>;
  /** Checks that nothing but the move itself keeps `apply` from running. @returns the preview @throws UsageError */
  preview(releases: readonly string[]): Promise<string>;
  /** @throws Error with Pulumi's output */
  apply(releases: readonly string[]): Promise<void>;
}

export function engineOf(stack: string, context: CommandContext & SiteContext): Engine {
  const targetsOf = (releases: readonly string[]) => [
    ...volumeTargets(context.site),
    ...releases.flatMap((name) => releaseTargets(releaseNamed(context.site, name))),
  ];
  const refusal = (output: string) =>
    new UsageError(
      `${output}\nNothing was changed, since \`pulumi up\` would fail after the move.`,
    );
  /**
   * One at a time, Helm would wait in vain for a release that needs another stopped one, and does not say so in `after`. But a parallel
   * run with targets can invalidate the state if that has undeclared resources.
   */
  let isParallel = false;
  const deletesNothing = async () => {
    const { succeeded, stdout } = await runPulumi(
      stack,
      ["preview", "--json", "--exclude", guardTarget],
      context,
    );
    return (
      succeeded &&
      !(JSON.parse(stdout) as { changeSummary: { delete?: number } }).changeSummary.delete
    );
  };
  return {
    check(release) {
      // The lock file's path is relative to it. The preview reports the faults of builds.
      process.chdir(context.project);
      const { site } = withBuiltTags(context.site, context.project);
      const sources = loadArtifacts(site);
      const own = site.releases.find(({ name }) => name === release.name)!;
      const [fault] = imageFaults({ ...site, releases: [own] }, sources);
      if (fault !== undefined) throw new UsageError(`${fault.path}: ${fault.reason}`);
      if (own.chart !== undefined) {
        const versions = versionsOf(chartMetadata(own.chart), own.values);
        const chart = { ...planChart(site, sources, own)!, logins: {}, secrets: [] };
        return checkVersions(release, { values: own.values, versions, chart }, context);
      }
      const values = renderContainers(own.programs!, renderContextOf(site, sources));
      return checkVersions(release, { values, versions: imagesOf(values) }, context);
    },
    requireUnlocked: () => requireUnlocked(stack, context),
    async preview(releases) {
      const live = dataPlacesIn(await exportState(stack, context));
      const declared = planDataPlaces(context.site, stack);
      const all = await dataRefusals(context.session, declared, live);
      const others = all.flatMap(({ text, needsMove }) => (needsMove ? [] : text));
      if (others.length > 0) throw refusal(others.join("\n"));
      isParallel = releases.length > 1 && (await deletesNothing());
      const rest = await previewOf(
        stack,
        { targets: targetsOf(releases), isParallel: true },
        context,
        ["--diff", "--suppress-outputs"],
      );
      if (!rest.succeeded) throw refusal(rest.output);
      return rest.output;
    },
    async apply(releases) {
      const scope = { targets: [guardTarget, ...targetsOf(releases)], isParallel };
      const { succeeded, output } = await converge({ stack, scope }, context);
      if (!succeeded)
        throw new Error(
          `${output}\nThe data have moved, but \`pulumi up\` has failed. Remove the cause, such as a missing \`after\` between two of the releases, and run this command again.`,
        );
    },
  };
}
