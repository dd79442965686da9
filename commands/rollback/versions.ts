/** Writes the versions that a release's data belong to into the inventory and the lock file. */
import { readImage } from "../../artifacts/image-config";
import { rowOf } from "../../artifacts/images";
import { loadArtifacts } from "../../artifacts/load";
import type { LockRow } from "../../artifacts/lock";
import { withBuiltTags } from "../../components/addons/builds/tags";
import { renderContextOf } from "../../components/releases/artifacts";
import { chartMetadata } from "../../components/releases/charts/files";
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
import { loginsOfStacks } from "../registry-logins";
import { Published } from "../../artifacts/published";
import { parseImage } from "../../inventory/image-reference";
import { withRole } from "../../inventory/site";
import { partsOf } from "../release-versions";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { filesOf } from "../stack-site";
import { lockChoice, type Locked } from "../update/lock-choice";
import { type NewLayout, writeVersions } from "../update/write-versions";
import { planChartPins, planImage } from "./plan";

/** Writes prepared versions with these edits. @returns the files that changed */
export type WriteVersions = (layouts: readonly NewLayout[]) => string[];

/** The versions of a stack's releases, as its files have them now. */
export function projectVersions(stack: string, context: CommandContext & SiteContext) {
  const { project, say } = context;
  // A preview reports the faults.
  const { site } = withBuiltTags(context.site, project);
  // The paths of the lock file and of charts are relative to it.
  process.chdir(project);
  const sources = loadArtifacts(site);
  const { registries } = new Published(loginsOfStacks(context));
  const architectures = [...new Set(withRole(site, "worker").map((host) => host.architecture))];

  /** The versions that the inventory and the lock file declare. */
  function declared({ name, chart, values }: Release): Versions {
    if (chart !== undefined) return versionsOf(chartMetadata(chart), values);
    const { programs = [] } = site.releases.find((release) => release.name === name)!;
    return imagesOf(renderContainers(programs, renderContextOf(site, sources)));
  }

  /** The nodes usually still have the image, so a rollback does not depend on its registry. */
  async function lockImage(
    release: string,
    container: string,
    reference: string,
    onUnreadable?: (image: string) => void,
  ): Promise<Locked> {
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
      onUnreadable?.(reference);
      say(`  ${image.repository} cannot be read, so only the digest of ${container} is locked.`);
      return architectures.map((architecture) => ({ architecture, sha256 }));
    });
    const rows = facts.map((fact): LockRow => ({ ...rowOf(image), ...fact }));
    return { version, rows, notes: [] };
  }

  /**
   * Finds the rows that the versions need in the lock file.
   * @param recorded with the images that a chart ran
   * @param onUnreadable is called for an image that neither the lock file nor its registry has
   */
  async function prepare(
    release: Release,
    versions: Versions,
    recorded: Versions,
    onUnreadable?: (image: string) => void,
  ): Promise<WriteVersions> {
    const locking = { project, sources, registries, architectures, otherImages: [] };
    const changes = await Promise.all(
      differingKeys(declared(release), versions).map((key) =>
        key === chartVersionKey
          ? lockChoice(partsOf(release)[0]!, versions[key]!, locking)
          : lockImage(release.name, key, versions[key]!, onUnreadable),
      ),
    );
    return (layouts) =>
      writeVersions(
        filesOf(stack, context),
        [...changes.map(({ version }) => version), ...layouts],
        [
          ...changes.flatMap(({ rows }) => rows),
          ...(release.chart ? planChartPins(site, recorded, sources) : []),
        ],
        say,
      );
  }

  return { site, sources, declared, prepare };
}
