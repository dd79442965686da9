import { posix } from "node:path";
import { fullName } from "../../components/releases/secrets";
import { command } from "../../inventory/suggest";
import { isRelative } from "./compose/service";
import type { Copy } from "./mounts";
import type { ImportPlan } from "./plan";

/** Where a Compose file is on the old machine. */
export interface OldPlace {
  readonly host: string;
  readonly folder: string;
}

export interface ReportArgs {
  readonly stack: string;
  /** Path of the inventory. */
  readonly inventory: string;
  /** The domain of the site's web apps. */
  readonly domain: string | undefined;
  readonly old: OldPlace | undefined;
}

const indented = (lines: Iterable<string>) => [...lines].map((line) => `  ${line}`);
const forShell = (arg: string) =>
  /^[\w@:./+-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`;

/** What was written, what was not, and what to do next. */
export function renderReport(plan: ImportPlan, args: ReportArgs): string[] {
  const { release, programs, secrets, page, notes } = plan;
  const set = [...secrets].flatMap(([name, value]) => (value === undefined ? [] : [name]));
  const differences = [
    ...notes.general,
    ...[...notes.services].flatMap(([key, lines]) =>
      lines.size > 0 ? [`${key}:`, ...indented(lines)] : [],
    ),
  ];
  return [
    `${args.inventory} now has the release ${release}, with ${Object.keys(programs).join(", ")}.`,
    ...(page ? [`Its URL will be https://${page.name}.${args.domain}.`] : []),
    ...(set.length > 0 ? [`Stored as secrets of the stack: ${set.join(", ")}.`] : []),
    "Read it before you commit it: a password with an unusual name is not recognised.",
    ...(differences.length > 0 ? ["", "Left out or different:", ...indented(differences)] : []),
    "",
    "Next:",
    ...indented(nextSteps(plan, args)),
  ];
}

function nextSteps(plan: ImportPlan, { stack, old }: ReportArgs): string[] {
  const { release, secrets, copies } = plan;
  const missing = [...secrets].filter(([, value]) => value === undefined);
  const hint = (applies: (source: string | undefined) => unknown, line: string) =>
    copies.some(({ source }) => applies(source)) ? [`# ${line}`] : [];
  return [
    ...missing.map(
      ([name]) => `pulumi config set --secret croft:${fullName(release, name)} --stack ${stack}`,
    ),
    command("lock"),
    ...hint(
      () => true,
      "Copy the data, stop the old containers, and copy again (docs/migrating-from-compose.md).",
    ),
    ...hint(
      (it) => it && /^\/(?!var\/lib\/docker\/)/.test(it),
      "A large folder on a worker can stay there, as the volume's `path`.",
    ),
    ...hint(() => !old, "HOST is the old machine, as your ssh knows it."),
    ...hint((it) => !old && it && isRelative(it), "/FOLDER is that of the Compose file there."),
    ...hint((it) => it && /^~|\$\{/.test(it), "Write out ~ and variables as they are there."),
    ...hint(
      (it) => !it || it.startsWith("/var/lib/docker/"),
      "`docker inspect CONTAINER` there shows where each VOLUME is.",
    ),
    ...copies.map((copy) =>
      command(
        "import",
        `--data ${forShell(sourceOf(copy, old))} ${forShell(targetOf(copy, plan))} --stack ${stack}`,
      ),
    ),
    // Last, since many applications do not start without their settings, or run their initial setup again.
    `pulumi up --stack ${stack}`,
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
