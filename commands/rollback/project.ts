import { readImage } from "../../artifacts/image-config";
import { rowOf } from "../../artifacts/images";
import { loadArtifacts } from "../../artifacts/load";
import type { LockRow } from "../../artifacts/lock";
import { loginsOfStacks } from "../../artifacts/logins";
import { Published } from "../../artifacts/published";
import { missingBuilds } from "../../components/builds/missing";
import { withBuiltTags } from "../../components/builds/tags";
import { renderContextOf } from "../../components/releases/artifacts";
import { chartMetadata } from "../../components/releases/charts/metadata";
import { renderContainers } from "../../components/releases/render";
import type { Release } from "../../components/releases/schema";
import { isBuiltImage } from "../../components/releases/schema/build";
import {
  chartVersionKey,
  differingKeys,
  imagesOf,
  type Versions,
  versionsOf,
} from "../../components/releases/upgrade/versions";
import { parseImage } from "../../inventory/image-reference";
import { withRole } from "../../inventory/site";
import { UsageError } from "../command-line";
import {
  buildOnly,
  guardTarget,
  releaseTargets,
  requireUnlocked,
  targetedPulumi,
  untargetedDeletions,
  up,
  volumeTargets,
} from "../pulumi";
import { partsOf } from "../release-versions";
import type { CommandContext } from "../run";
import { filesOf, type SiteContext } from "../site";
import { lockChoice, type Locked } from "../update/lock-choice";
import { type NewLayout, writeVersions } from "../update/write-versions";
import { planChartPins, planImage } from "./plan";

/** What a rollback does on the workstation. */
export interface Project {
  /** The versions that the inventory and the lock file declare. */
  declared(release: Release): Versions;
  /**
   * Checks that the versions can be written and applied, and changes neither the inventory nor the site.
   * @param recorded by the backup, with the images that a chart ran
   * @returns what writes them, and returns the files that changed
   * @throws UsageError
   */
  prepare(
    release: Release,
    versions: Versions,
    recorded: Versions,
  ): Promise<(layouts: readonly NewLayout[]) => string[]>;
  /** @throws UsageError if another run of Pulumi has locked the stack */
  requireUnlocked(): Promise<void>;
  /** Runs `pulumi up` for the release, its Services and its network policies. @throws Error with Pulumi's output */
  apply(release: Release): Promise<void>;
  /** Likewise for its ingress routes and exposed ports, which it does not need in order to start. */
  applyRoutes(release: Release): Promise<void>;
}

/** Its Ingresses with their certificates, and its servers in the load balancers. No release has a dot or a blank in its name. */
const routeTargets = ({ name }: Release) => [
  ...["", ".*", " exempt"].map((rest) => `**::web-${name}${rest}`),
  `**:Server::*.release-${name}.*`,
];

/** What the routes of all releases share: Traefik with its middlewares and logins, the load balancers, and the firewalls. */
const sharedTargets = ["**::web", "**::web.*", "**::balancer-*", "**:Firewall::*"];

export function projectOf(stack: string, context: CommandContext & SiteContext): Project {
  const { project, session, say } = context;
  // The preview before the rollback reports the faults.
  const { site } = withBuiltTags(context.site, project);
  // The paths of the lock file and of charts are relative to it.
  process.chdir(project);
  const sources = loadArtifacts(site);
  const { registries } = new Published(loginsOfStacks(context));
  const pulumi = targetedPulumi(stack, context);
  /** They depend on the release, so they cannot wait for the other routes. */
  let removedRoutes: string[] = [];
  const targetsOf = ({ name }: Release) => [
    guardTarget,
    ...volumeTargets(site),
    ...removedRoutes,
    "**:KeptImages::*",
    ...releaseTargets(name),
  ];

  const architectures = [...new Set(withRole(site, "worker").map((one) => one.architecture))];

  const declared = ({ name, chart, values }: Release) => {
    if (chart !== undefined) return versionsOf(chartMetadata(chart), values);
    const { programs = [] } = site.releases.find((one) => one.name === name)!;
    return imagesOf(renderContainers(programs, renderContextOf(site, sources)));
  };

  /** The nodes usually still have the image, so a rollback does not depend on its registry. */
  async function lockImage(release: string, container: string, reference: string): Promise<Locked> {
    if (isBuiltImage(reference)) {
      say(`  The \`build\` of ${container} gets a \`pin\`. Its folder stays as it is.`);
      return {
        version: { release, container, image: parseImage(reference)! },
        rows: [],
        notes: [],
      };
    }
    const { image, isLocked } = planImage(reference, sources);
    const version = { release, container, image };
    if (isLocked) return { version, rows: [], notes: [] };
    const sha256 = parseImage(reference)!.sha256!;
    const facts = await readImage(
      registries,
      image.repository,
      `sha256:${sha256}`,
      architectures,
    ).catch(() => {
      say(`  ${image.repository} cannot be read, so only the digest of ${container} is locked.`);
      return architectures.map((architecture) => ({ architecture, sha256 }));
    });
    const rows = facts.map((one): LockRow => ({ ...rowOf(image), ...one }));
    return { version, rows, notes: [] };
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
      const locking = { project, sources, registries, architectures, otherImages: [] };
      const changes = await Promise.all(
        differingKeys(declared(release), versions).map((key) =>
          key === chartVersionKey
            ? lockChoice(partsOf(release)[0]!, versions[key]!, locking)
            : lockImage(release.name, key, versions[key]!),
        ),
      );
      const preview = () => pulumi(["preview"], targetsOf(release));
      const first = await preview();
      const isOwnRoute = new RegExp(`::web-${release.name}($|[. ])`);
      removedRoutes = untargetedDeletions(first.output).filter((urn) => isOwnRoute.test(urn));
      const { succeeded, output } = removedRoutes.length === 0 ? first : await preview();
      if (!succeeded)
        throw new UsageError(`${output}\nNothing was changed, since \`pulumi up\` would fail.`);
      return (layouts) =>
        writeVersions(
          filesOf(stack, context),
          [...changes.map(({ version }) => version), ...layouts],
          [
            ...changes.flatMap(({ rows }) => rows),
            ...(release.chart ? planChartPins(site, recorded, sources) : []),
          ],
        );
    },

    requireUnlocked: () => requireUnlocked(pulumi),

    async apply(release) {
      const { succeeded, output } = await pulumi(up, targetsOf(release));
      if (!succeeded)
        throw new Error(
          `${output}\nThe data are back, but \`pulumi up\` has failed. Remove the cause, and run this command again.`,
        );
    },

    async applyRoutes(release) {
      // The shared resources may have other pending edits, so they are left alone unless this release needs them.
      if ((await pulumi(["preview", "--expect-no-changes"], routeTargets(release))).succeeded)
        return;
      say(`Updating the routes and ports of ${release.name}.`);
      const { succeeded, output } = await pulumi(up, [...routeTargets(release), ...sharedTargets]);
      if (!succeeded)
        throw new Error(
          `${output}\n${release.name} runs its old versions again, but its routes are not updated. Run \`npx croft up --stack ${stack}\` for them.`,
        );
      if (site.dns || site.monitoring)
        say("  DNS records and monitoring follow with the next `npx croft up`.");
    },
  };
}
