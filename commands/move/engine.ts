import { loadArtifacts } from "../../artifacts/load";
import { withBuiltTags } from "../../components/addons/builds/tags";
import type { DataContext } from "../../components/data/lifecycle/context";
import { releaseNamed } from "../../components/data/recovery/release-named";
import { SshApi } from "../../components/kubernetes/live/api/ssh";
import { renderContextOf } from "../../components/releases/artifacts";
import { chartMetadata } from "../../components/releases/charts/files";
import { planChart } from "../../components/releases/charts/plan";
import { imageFaults } from "../../components/releases/containers/images";
import { planDataPlaces } from "../../components/releases/data/guard";
import { dataRefusals } from "../../components/releases/data/refusals";
import { newestRevision } from "../../components/releases/live/record";
import { renderContainers } from "../../components/releases/render";
import type { Release } from "../../components/releases/schema";
import { pullImages } from "../../components/releases/upgrade/images";
import type { Declared } from "../../components/releases/upgrade/inspect";
import { phaseOf } from "../../components/releases/upgrade/phase";
import { imageNodes } from "../../components/releases/upgrade/plan";
import { progressOf } from "../../components/releases/upgrade/record";
import { differingKeys, imagesOf, versionsOf } from "../../components/releases/upgrade/versions";
import {
  guardTarget,
  releaseTargets,
  volumeTargets,
} from "../../components/site/partial-runs/targets";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import { converge, requireUnlocked } from "../engine/converge";
import { previewOf } from "../engine/pulumi";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { runPulumi } from "../pulumi-cli";
import { dataPlacesIn, exportState } from "../stack-state";

/** Pulumi, limited to some releases and to what records where their volumes are. */
export interface Engine {
  /**
   * Checks that `apply` would not upgrade the release. @returns what pulls its images
   * @throws UsageError
   */
  check(release: Release): Promise<() => Promise<void>>;
  /** @throws UsageError if another run of Pulumi has locked the stack */
  requireUnlocked(): Promise<void>;
  /**
   * Checks that nothing but the move itself keeps `apply` from running. @returns the preview
   * @throws UsageError
   */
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
   * One at a time, Helm would wait in vain for a release that needs another stopped one, and does
   * not say so in `after`. But a parallel run with targets can invalidate the state if that has
   * undeclared resources.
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

/**
 * Checks that the `pulumi up` of a move is no upgrade, whose backup would look for the data in
 * their old place.
 * @returns what pulls the release's images on the nodes where it will run
 * @throws UsageError
 */
export async function checkVersions(
  { name, namespace }: Release,
  declared: Pick<Declared, "values" | "versions" | "chart">,
  { site, session, say }: DataContext,
): Promise<() => Promise<void>> {
  const named = { release: name, namespace };
  const cluster = await SshApi.through(session, withRole(site, "control-plane").map(accessOf));
  const newest = await newestRevision(cluster, named);
  if (newest === undefined) return () => Promise.resolve();
  const { values, versions } = declared;
  const changed = differingKeys(
    phaseOf(await progressOf(cluster, named), newest).versions,
    versions,
  );
  if (changed.length > 0)
    throw new UsageError(
      `Nothing was changed, since the inventory also upgrades ${name}: the image or build of ${changed.join(", ")} differs from what is ` +
        "installed. Undo that edit, run this again, and upgrade afterwards.",
    );
  const upcoming = {
    ...declared,
    values: { ...values, logins: newest.config?.["logins"] },
    known: versions,
  };
  return () => pullImages(session, upcoming, imageNodes(site), say);
}
