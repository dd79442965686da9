import { missingBuilds } from "../../components/addons/builds/missing";
import type { Release } from "../../components/releases/schema";
import type { Versions } from "../../components/releases/upgrade/versions";
import {
  guardTarget,
  releaseTargets,
  routerTargets,
  routeTargets,
  serverTarget,
  volumeTargets,
} from "../../components/site/partial-runs/targets";
import { UsageError } from "../command-line";
import { converge, requireUnlocked } from "../engine/converge";
import { previewEvents, previewOf } from "../engine/pulumi";
import { buildOnly, selectorsOf, untargetedDeletions } from "../engine/selectors";
import { parsePreview } from "../engine/summary/events";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { projectVersions, type WriteVersions } from "./versions";

/** What a rollback does on the workstation. */
export interface Project {
  /** The versions that the inventory and the lock file declare. */
  declared(release: Release): Versions;
  /**
   * Checks that the versions can be written and applied, and changes neither the inventory nor the
   * site.
   * @param recorded by the backup, with the images that a chart ran
   * @throws UsageError
   */
  prepare(release: Release, versions: Versions, recorded: Versions): Promise<WriteVersions>;
  /** @throws UsageError if another run of Pulumi has locked the stack */
  requireUnlocked(): Promise<void>;
  /**
   * Runs `pulumi up` for the release, its Services and its network policies.
   * @throws Error with Pulumi's output
   */
  apply(release: Release): Promise<void>;
  /**
   * Likewise for its ingress routes and exposed ports, which it does not need in order to start.
   */
  applyRoutes(release: Release): Promise<void>;
}

export function projectOf(stack: string, context: CommandContext & SiteContext): Project {
  const { session, say } = context;
  const { site, sources, declared, prepare } = projectVersions(stack, context);
  const preview = (targets: readonly string[], options?: readonly string[]) =>
    previewOf(stack, { targets, isParallel: true }, context, options);
  // If the state cannot be backed up, that is reported, and the rollback goes on.
  const up = (targets: readonly string[]) => converge({ stack, scope: { targets } }, context);
  /** They depend on the release, so they cannot wait for the other routes. */
  let removedRoutes: string[] = [];
  const targetsOf = (release: Release) => [
    guardTarget,
    ...volumeTargets(site),
    ...removedRoutes,
    ...releaseTargets(release),
  ];

  const routesOf = (release: Release) => [...routeTargets(release), serverTarget(release)];
  const isRoute = ({ name }: Release, urn: string) =>
    new RegExp(`::web-${name}($|[. ])|:Server::.*\\.release-${name}\\.`).test(urn);
  /** Whether the routes are as declared, and no other version can change that. */
  let areRoutesSettled = false;

  /** Usually, one preview shows both that the run would work, and that the routes need none. */
  async function previewWithRoutes(release: Release): Promise<boolean> {
    const targets = [...targetsOf(release), ...routesOf(release)];
    const scope = { targets, isParallel: true };
    const { succeeded, stdout } = await previewEvents(stack, selectorsOf(scope), context);
    const { steps } = parsePreview(stdout);
    return succeeded && steps.every(({ op, urn }) => op === "same" || !isRoute(release, urn));
  }

  return {
    declared,

    async prepare(release, versions, recorded) {
      const missing = await missingBuilds(session, site, sources, release.name, versions);
      if (missing.length > 0)
        throw new UsageError(
          `Nothing was changed, since ${missing.join(", and ")}. Choose a newer backup with --at, or put back the files ` +
            `of that time, build them with \`${buildOnly(release.name, stack)}\`, and run this again.`,
        );
      const write = await prepare(release, versions, recorded);
      areRoutesSettled = release.chart === undefined && (await previewWithRoutes(release));
      if (areRoutesSettled) return write;
      const first = await preview(targetsOf(release));
      removedRoutes = untargetedDeletions(first.output).filter((urn) => isRoute(release, urn));
      const { succeeded, output } =
        removedRoutes.length === 0 ? first : await preview(targetsOf(release));
      if (!succeeded)
        throw new UsageError(`${output}\nNothing was changed, since \`pulumi up\` would fail.`);
      return write;
    },

    requireUnlocked: () => requireUnlocked(stack, context),

    async apply(release) {
      const { succeeded, output } = await up(targetsOf(release));
      if (!succeeded)
        throw new Error(
          `${output}\nThe data are back, but \`pulumi up\` has failed. Remove the cause, and run this command again.`,
        );
    },

    async applyRoutes(release) {
      if (areRoutesSettled) return;
      const routes = routesOf(release);
      // The shared resources may have other pending edits, so they are left alone unless this
      // release needs them.
      if ((await preview(routes, ["--expect-no-changes"])).succeeded) return;
      say(`Updating the routes and ports of ${release.name}.`);
      const { succeeded, output } = await up([...routes, ...routerTargets]);
      if (!succeeded)
        throw new Error(
          `${output}\n${release.name} runs its old versions again, but its routes are not updated. Run \`npx croft up --stack ${stack}\` for them.`,
        );
      if (site.dns || site.monitoring)
        say("  DNS records and monitoring follow with the next `npx croft up`.");
    },
  };
}
