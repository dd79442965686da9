import { loginsOfStacks } from "../registry-logins";
import { Published } from "../../artifacts/published";
import { command } from "../../inventory/suggest";
import { parseStackLine } from "../command-line";
import {
  describeOffers,
  loadVersions,
  partsNamed,
  partsOf,
  shortName,
  showProgress,
} from "../release-versions";
import type { Command, CommandContext } from "../run";
import { filesOf } from "../stack-site";
import { table } from "../table";
import { type Finding, platformOf, survey } from "./survey";

const usage = `${command("outdated", "[RELEASE[/CONTAINER]...] [--stack STACK] [--json]")}

Lists newer versions of the inventory's images and published charts, and of Kubernetes, containerd and Ceph. With names, it
checks only those releases. It compares only tags of the same shape, and notices when a tag like \`latest\` has moved. It
does not check a chart's images.

  --json  print ownCharts, the releases whose charts are in the project, and all versions. Each has name, kind (image, chart,
          kubernetes, containerd or ceph), source, current and newer, and may have movedTo (a digest), incomparable and error.
          newer is an ascending list of { version, caveat }; a caveat is major, dump-and-restore, other-variant or newer-croft

If a registry cannot be asked, the other results are still listed, and the exit status is 1. Otherwise it is 0, also if there
are newer versions. \`${command("update")}\` writes those of a release into the inventory.`;

interface OutdatedArgs {
  readonly stack: string;
  readonly names: readonly string[];
  readonly json: boolean;
}

function parseOutdated(line: readonly string[]): OutdatedArgs {
  const { stack, values, positionals } = parseStackLine(line, { json: { type: "boolean" } });
  return { stack, names: positionals, json: values.json === true };
}

async function outdated(args: OutdatedArgs, context: CommandContext): Promise<boolean> {
  process.chdir(context.project);
  const { site, sources } = loadVersions(filesOf(args.stack, context));
  const isWholeSite = args.names.length === 0;
  const subjects = isWholeSite
    ? [...site.releases.flatMap(partsOf), ...platformOf(site)]
    : partsNamed(site, args.names);
  const published = new Published(loginsOfStacks(context));
  const report: Report = {
    versions: await survey(subjects, sources, published, showProgress),
    ownCharts: site.releases
      .filter((release) => isWholeSite && release.chart && partsOf(release).length === 0)
      .map(({ name }) => name),
  };
  context.say(args.json ? JSON.stringify(report) : renderReport(report));
  return report.versions.every(({ error }) => error === undefined);
}

export const outdatedCommand: Command<OutdatedArgs> = {
  usage,
  unattended: true,
  parse: parseOutdated,
  work: outdated,
};

/** What `--json` prints. */
interface Report {
  readonly versions: readonly Finding[];
  /** Releases whose chart is in the project. */
  readonly ownCharts: readonly string[];
}

export function renderReport({ versions, ownCharts }: Report): string {
  const rows = versions.flatMap((finding) => {
    const news = newsOf(finding);
    return news === "" ? [] : [[finding.name, shortName(finding), finding.current, `-> ${news}`]];
  });
  const errors = [...new Set(versions.flatMap(({ error }) => error ?? []))].map((error) => {
    const names = versions.filter((finding) => finding.error === error).map(({ name }) => name);
    return `Could not check ${names.join(", ")}: ${error}`;
  });
  const uncompared = versions
    .filter(({ incomparable }) => incomparable)
    .map(
      ({ name, current }) =>
        `Cannot compare ${name}, since no other version has a tag like ${current}; look for newer ones in its release notes`,
    );
  return [
    ...table(rows),
    ...(rows.length + uncompared.length + errors.length === 0
      ? ["No newer versions were found."]
      : []),
    ...(ownCharts.length > 0
      ? [`Not checked, since their charts are in the project: ${ownCharts.join(", ")}`]
      : []),
    ...uncompared,
    ...errors,
  ].join("\n");
}

function newsOf({ newer, movedTo }: Finding): string {
  // `update` prefers a newer tag.
  const isMoveNews = movedTo !== undefined && newer.every(({ caveat }) => caveat !== undefined);
  return [...(isMoveNews ? ["a new image with this tag"] : []), ...describeOffers(newer)].join(
    "; ",
  );
}
