import { withChartImages } from "../../artifacts/chart-images";
import { readImage } from "../../artifacts/image-config";
import { needsDump } from "../../artifacts/newer";
import { missingHelm } from "../../components/releases/charts/helm";
import { chartImages } from "../../components/releases/charts/images";
import { withRenderedCharts } from "../../components/releases/charts/prerender";
import { describeFailure } from "../../components/releases/charts/validate";
import {
  conversionGuide,
  dataMountOf,
  folderOf,
  layoutOf,
  majorOf,
} from "../../components/releases/upgrade/postgres/layout";
import { loginsOfStacks } from "../registry-logins";
import { Published } from "../../artifacts/published";
import { inventoriesOf, statedIn, versionsOf } from "../../artifacts/stated";
import { withCause } from "../../artifacts/upstream";
import { type ImageReference, isTag } from "../../inventory/image-reference";
import { shown } from "../../inventory/one-line";
import { inventoryOf } from "../../inventory/project";
import { chartFile, chartVersionPattern } from "../../inventory/published-chart";
import { type Site, withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import {
  loadVersions,
  partsNamed,
  partsOf,
  type ReleasePart,
  shortName,
  showProgress,
} from "../release-versions";
import type { Command, CommandContext } from "../run";
import { filesOf } from "../stack-site";
import { type Choice, choose, type Wish } from "./choose";
import { consequencesOf } from "./consequences";
import { lockChoice, type Locked, type Locking } from "./lock-choice";
import { type NewLayout, type NewVersion, writeVersions } from "./write-versions";

const usage = `${command("update", "RELEASE[/CONTAINER]... [--stack STACK] [--major | --to VERSION]")}

Writes the newest versions of the releases' images or published charts into the inventory, and locks them. It stays within the
major version, and keeps the inventory's comments. It contacts no host of the site: \`npx croft up\` applies the change.

  --major       go on to the next major version, or to the new image of a tag like \`latest\`; never for PostgreSQL
  --to VERSION  take exactly this tag or chart version; the data of PostgreSQL are converted for a higher major version

If one version cannot be found or locked, the inventory and the lock file stay as they are.`;

interface UpdateArgs extends Wish {
  readonly names: readonly string[];
}

function parseUpdate(line: readonly string[]): UpdateArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    major: { type: "boolean" },
    to: { type: "string" },
  });
  const { major = false, to } = values;
  if (positionals.length === 0)
    throw new UsageError(
      `name a release; \`${command("outdated", `--stack ${stack}`)}\` lists those with newer versions`,
    );
  if (major && to !== undefined)
    throw new UsageError("--to takes any version, so leave out --major");
  return { stack, names: positionals, major, ...(to !== undefined && { to }) };
}

/** @throws UsageError */
function validateTo(parts: readonly ReleasePart[], to: string): void {
  const { kind, source, current } = parts[0]!;
  if (parts.some((part) => part.source !== source)) {
    const names = parts.map(({ name }) => name).join(", ");
    throw new UsageError(`--to is the version of one image or chart; name only one of ${names}`);
  }
  if (!(kind === "image" ? isTag(to) : chartVersionPattern.test(to)))
    throw new UsageError(
      `--to ${shown(to)} is not ${kind === "image" ? "a tag" : "a chart's version"}; write one like ${current}`,
    );
}

function otherImagesOf(
  project: string,
  stack: string,
  site: Site,
  parts: readonly ReleasePart[],
): ImageReference[] {
  const here = site.releases
    .flatMap(partsOf)
    .filter(({ name }) => !parts.some((part) => part.name === name))
    .flatMap((part) => (part.kind === "image" ? [part.image] : []));
  const elsewhere = inventoriesOf(project)
    .filter((other) => inventoryOf(project, other.stack) !== inventoryOf(project, stack))
    .flatMap(({ inventory }) => versionsOf(statedIn(inventory)).images ?? []);
  return [...here, ...elsewhere];
}

function describeChoice({ part, version }: Choice): string {
  const present = `${part.name}: ${shortName(part)} ${part.current}`;
  if (version === undefined) return `${present} stays`;
  return `${present} -> ${version === part.current ? "a new image with this tag" : version}`;
}

async function update(args: UpdateArgs, context: CommandContext): Promise<boolean> {
  const { project, say } = context;
  process.chdir(project);
  const files = filesOf(args.stack, context);
  const { site, sources } = loadVersions(files);
  const parts = partsNamed(site, args.names);
  if (args.to !== undefined) validateTo(parts, args.to);
  const published = new Published(loginsOfStacks(context));
  const otherImages = otherImagesOf(project, args.stack, site, parts);
  const architectures = withRole(site, "worker").map((host) => host.architecture);
  const locking = {
    project,
    sources,
    registries: published.registries,
    architectures,
    otherImages,
  };

  const changes: Locked[] = [];
  const errors: string[] = [];
  for (const part of parts)
    try {
      showProgress(`asking about ${part.source}`);
      const choice = await choose(part, args, locking, published);
      const locked =
        choice.version === undefined
          ? undefined
          : await withRenderedImages(
              await lockChoice(part, choice.version, locking),
              site,
              locking,
            );
      if (locked !== undefined) changes.push(locked);
      const { edit, notes = [] } = locked ? planLayout(site, part, locked.version) : {};
      if (edit !== undefined) changes.push({ version: edit, rows: [], notes });
      say(describeChoice(choice));
      for (const note of [...(locked?.notes ?? []), ...notes, ...choice.notes]) say(`  ${note}`);
    } catch (error) {
      errors.push(`${part.name}: ${withCause(error as Error)}`);
    }

  const { faults, warnings } = consequencesOf(site, sources, changes);
  if (errors.length + faults.length > 0)
    throw new UsageError(["Nothing was changed:", ...errors, ...faults].join("\n  "));
  const written = writeVersions(
    files,
    changes.map(({ version }) => version),
    changes.flatMap(({ rows }) => rows),
    say,
  );
  if (written.length === 0) {
    say("Nothing was changed.");
    return true;
  }
  for (const warning of warnings) say(`warning: ${warning}`);
  if (site.artifacts.mirror !== undefined && changes.some(({ version }) => "image" in version))
    say(`Hosts pull from ${site.artifacts.mirror.registry}, so it must serve the new images.`);
  say(`Wrote ${written.join(" and ")}. \`npx croft up --stack ${args.stack}\` applies the change.`);
  return true;
}

export const updateCommand: Command<UpdateArgs> = {
  usage,
  unattended: true,
  parse: parseUpdate,
  work: update,
};

/** Adds the rows of the images that a chart's new version renders. */
async function withRenderedImages(
  locked: Locked,
  site: Site,
  { project, sources, registries, architectures }: Locking,
): Promise<Locked> {
  const { version } = locked;
  if (!("chart" in version)) return locked;
  const releases = site.releases.map((release) =>
    release.name === version.release ? { ...release, chart: chartFile(version.chart) } : release,
  );
  const release = withRenderedCharts({ ...site, releases }, project).releases.find(
    ({ name }) => name === version.release,
  )!;
  const { failure } = release.rendering ?? {};
  // The preview says how to get Helm.
  if (failure === missingHelm) return locked;
  if (failure !== undefined) return { ...locked, notes: [describeFailure(failure)] };
  const images = chartImages(release).map(({ reference }) => ({ ...reference, architectures }));
  const { rows, warnings } = await withChartImages(
    [],
    sources.lock,
    { images, failures: [] },
    (...image) => readImage(registries, ...image),
  );
  return { version, rows: [...locked.rows, ...rows], notes: warnings };
}

/**
 * What else another major version of PostgreSQL needs in the inventory, and what to say about it.
 */
function planLayout(
  site: Site,
  part: ReleasePart,
  version: NewVersion,
): { edit?: NewLayout; notes: string[] } {
  if (!("image" in version) || !needsDump(part, version.image.tag)) return { notes: [] };
  const { release, container } = version;
  const { programs } = site.releases.find(({ name }) => name === release)!;
  const { image, environment, volumes } = programs!.find(({ name }) => name === container)!;
  const [old = Infinity, next = 0] = [majorOf(image), majorOf(version.image)];
  const found = old < next && dataMountOf(old, environment, volumes);
  if (!found || found.folder === undefined)
    return {
      notes: [
        `warning: another major version of PostgreSQL cannot open the present data; before \`${command("up")}\`, see ${conversionGuide}`,
      ],
    };
  const layout = layoutOf(next, found.mount.mountPath, folderOf(next));
  const notes = [
    ...(layout.to === layout.from ? [] : [`its volume is now mounted at ${layout.to}`]),
    ...(layout.pgdata ? [`PGDATA is now ${layout.pgdata}`] : []),
    `\`${command("up")}\` converts its data, and \`${command("drill", release)}\` rehearses that`,
  ];
  return { edit: { release, container, layout }, notes };
}
