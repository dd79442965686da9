import { posix } from "node:path";
import { fullName } from "../../components/releases/secrets/secrets";
import { command } from "../../inventory/suggest";
import { isRelative } from "./compose/service";
import type { OldPlace } from "./folders";
import type { Copy } from "./mounts";
import { renderNotes, shortList } from "./notes";
import type { ImportPlan } from "./plan";

export interface ReportArgs {
  readonly stack: string;
  /** Path of the inventory. */
  readonly inventory: string;
  /** The domain of the site's web apps. */
  readonly domain: string | undefined;
  readonly old: OldPlace | undefined;
  /** The table of the mounts. */
  readonly fates: readonly string[];
  readonly isBackedUp: boolean;
}

const indented = (lines: Iterable<string>) => [...lines].map((line) => `  ${line}`);
const forShell = (arg: string) =>
  /^[\w@:./+-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`;

/** What will break, what was written, what differs, and what to do next. */
export function renderReport(plan: ImportPlan, args: ReportArgs): string[] {
  const { release, programs, secrets, notes, unneeded } = plan;
  const set = [...secrets].flatMap(([name, value]) => (value === undefined ? [] : [name]));
  const breaking = renderNotes(notes.filter(({ breaks }) => breaks));
  const differences = renderNotes(notes.filter(({ breaks }) => !breaks));
  return [
    ...(breaking.length > 0
      ? ["Likely to break until you change it:", ...indented(breaking), ""]
      : []),
    `${args.inventory} now has the release ${release}, with ${Object.keys(programs).join(", ")}.`,
    ...indented([
      ...addressLines(plan, args),
      ...(args.isBackedUp ? ["It is backed up every night and before each upgrade."] : []),
      ...(set.length > 0 ? [`Stored as secrets of the stack: ${shortList(set)}.`] : []),
      ...(unneeded.length > 0 ? [`Not imported: ${shortList(unneeded)}.`] : []),
    ]),
    ...(args.fates.length > 0 ? ["", "Where the data go:", ...indented(args.fates)] : []),
    ...(differences.length > 0 ? ["", "Different from Docker:", ...indented(differences)] : []),
    "",
    "Next:",
    ...indented(nextSteps(plan, args)),
  ];
}

function addressLines(
  { pages, webPorts, reach, programs }: ImportPlan,
  { domain }: ReportArgs,
): string[] {
  const lines = pages.map(
    ({ name, path = "", port, service }) =>
      `https://${name}.${domain}${path} leads to port ${port} of ${service}.`,
  );
  if (pages.length > 0)
    lines.push(
      "Only the home network and the mesh are admitted, until you write `from: internet` in a `page`.",
      "A new domain can invalidate logins: passkeys, sessions and OAuth redirects are tied to it. To keep the old one, make it " +
        "the `name` in `page` followed by `web.domain`.",
    );
  for (const port of webPorts)
    lines.push(
      "url" in port
        ? `The published port ${port.published} is kept for the home network, at ${port.url}. Do not let your router forward it.`
        : `The published port ${port.published} is not kept: ${port.obstacle}.`,
    );
  const hasNewAddress = pages.length > 0 || reach.address !== undefined;
  if (
    hasNewAddress ||
    Object.values(programs).some(({ ports, network }) => ports?.length || network)
  )
    lines.push(
      `The application's address changes${hasNewAddress ? "" : ", unless its host and port stay the same"}. ` +
        "The old one may also be stored in a volume or in the database, and must be changed there, and in its clients.",
    );
  return lines;
}

function nextSteps(plan: ImportPlan, { stack, old }: ReportArgs): string[] {
  const { release, secrets, copies, programs } = plan;
  const floating = Object.entries(programs).flatMap(([name, { image }]) =>
    image === undefined || /:[^/]*\d[^/]*$/.test(image) ? [] : name,
  );
  const missing = [...secrets].filter(([, value]) => value === undefined);
  const hint = (applies: (source: string | undefined) => unknown, line: string) =>
    copies.some(({ source }) => applies(source)) ? [`# ${line}`] : [];
  return [
    ...missing.map(([name]) => `npx croft secret set ${fullName(release, name)} --stack ${stack}`),
    // A newer version may convert the data, or refuse to open them.
    command("lock") +
      (floating.length > 0
        ? `   # first write the version that you run for ${shortList(floating)}`
        : ""),
    ...hint(
      () => true,
      "Copy the data, stop the old containers, and copy again (docs/start/migrating-from-compose.md).",
    ),
    ...hint(
      () => !old,
      "HOST is the old machine, as your ssh knows it; /FOLDER is that of the Compose file there.",
    ),
    ...hint((path) => path && /^~|\$\{/.test(path), "Write out ~ and variables as they are there."),
    ...hint(
      (path) => !path || path.startsWith("/var/lib/docker/"),
      "`docker inspect CONTAINER` there shows where each VOLUME is.",
    ),
    ...copies.map((copy) =>
      command(
        "import",
        `--data ${forShell(sourceOf(copy, old))} ${forShell(targetOf(copy, plan))} --stack ${stack}`,
      ),
    ),
    // Last, since many applications do not start without their settings, or run their initial setup
    // again.
    `npx croft up --stack ${stack}`,
  ];
}

function sourceOf({ source = "/VOLUME" }: Copy, old: OldPlace | undefined): string {
  if (!isRelative(source)) return `${old?.host ?? "HOST"}:${source}`;
  return old ? `${old.host}:${posix.join(old.folder, source)}` : `HOST:/FOLDER/${source}`;
}

/** Includes the container's name if other containers have a volume at the same path. */
function targetOf({ program, mountPath }: Copy, { release, programs }: ImportPlan): string {
  const having = Object.values(programs).filter(({ volumes = {} }) => mountPath in volumes);
  return `${release}${having.length > 1 ? `/${program}` : ""}:${mountPath}`;
}
