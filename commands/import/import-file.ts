import { basename, dirname, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { freePorts } from "../../components/addons/ports/validate";
import { layers } from "../../components/layers";
import { fullName } from "../../components/releases/secrets/secrets";
import type { Edit } from "../../inventory/edit";
import { isMapping } from "../../inventory/is-mapping";
import { textsOf } from "../../inventory/load";
import { printable } from "../../inventory/one-line";
import { examine, readSite, siteWithoutHostKeys, type Texts } from "../../inventory/read";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import { editInventory, withEdits } from "../edit-inventory";
import type { CommandContext } from "../run";
import { filesOf } from "../stack-site";
import { storeSecrets } from "../store-secrets";
import { readFromDisk, type ReadPath } from "./compose/files";
import { loadProject } from "./compose/load";
import { containerName, slug } from "./members";
import { renderFates } from "./fates";
import type { OldPlace } from "./folders";
import { type ImportPlan, planImport } from "./plan";
import { renderReport } from "./report";

/** The parsed command line. */
export interface FileArgs {
  readonly stack: string;
  /** Path of the Compose file. */
  readonly file: string;
  /** @default the name of the Compose project, of the file, or of its folder */
  readonly release?: string | undefined;
  /** @default the .env beside the file */
  readonly envFile?: string | undefined;
  /** @default the report has placeholders */
  readonly old?: OldPlace | undefined;
}

/**
 * Imports a Compose file into a stack's inventory and secrets.
 * @throws UsageError, InventoryError: nothing is written
 */
export async function importFile(args: FileArgs, context: CommandContext): Promise<boolean> {
  const files = filesOf(args.stack, context);
  const { plan, report, admissions } = convert(args, textsOf(files), readFromDisk, context.project);
  const secrets = [...plan.secrets].flatMap(([name, value]) =>
    value === undefined ? [] : [[fullName(plan.release, name), value] as const],
  );
  await storeSecrets(args.stack, secrets, context);
  const edits: Edit[] = [[["releases", plan.release], renderRelease(plan)], ...admissions];
  editInventory(args.stack, edits, context);
  for (const line of report) context.say(printable(line));
  return true;
}

/**
 * Plans the import without writing anything.
 * @param root the Pulumi project's folder
 * @throws UsageError if the resulting inventory would be invalid
 */
export function convert(
  args: FileArgs,
  texts: Texts,
  readPath: ReadPath,
  root = ".",
): { plan: ImportPlan; report: string[]; admissions: Edit[] } {
  const { stack, file, old } = args;
  const { inventory } = texts;
  const site = readSite(layers, texts);
  const project = loadProject(file, readPath, args.envFile);
  const folder = basename(old?.folder ?? dirname(resolve(file)));
  const stem = slug(basename(file).replace(/(docker-|podman-)?\bcompose\b|\.ya?ml$/g, ""));
  const release = args.release ?? containerName(project.name || stem || folder);
  if (site.releases.some(({ name }) => name === release))
    throw new UsageError(
      `${inventory.file} already has a release ${release}; remove it there, or add --release with another name`,
    );
  if (site.web?.pages?.some(({ name }) => name === release))
    throw new UsageError(
      `${inventory.file} already has ${release} in \`web.pages\`; remove it there, or add --release with another name`,
    );
  const plan = planImport({
    release,
    prefix: project.name || folder.toLowerCase().replace(/[^\w-]/g, ""),
    project,
    folder: relative(root, dirname(file)),
    site,
    old,
    isFree: freePorts(examine(layers, texts).draft, layers),
  });
  const result = examine(layers, withEdits(texts, [[["releases", release], renderRelease(plan)]]));
  const faults = result.faults.map(({ path, reason }) => `${path}: ${reason}`);
  if (faults.length > 0)
    throw new UsageError(
      [`With ${file}, ${inventory.file} would be refused; nothing was changed.`, ...faults].join(
        "\n  ",
      ),
    );
  const after = siteWithoutHostKeys(result);
  const isBackedUp = after.backups?.releases?.some(({ name }) => name === release) === true;
  const domain = site.web?.domain;
  const fates = renderFates(plan, after, old);
  const report = renderReport(plan, {
    stack,
    old,
    inventory: inventory.file,
    domain,
    isBackedUp,
    fates,
  });
  return { plan, report, admissions: renderAdmissions(plan, site) };
}

/** The release as plain data, without empty fields. */
export function renderRelease({ release, pages, reach, secrets, programs }: ImportPlan): object {
  const isAlone = isDeepStrictEqual(Object.keys(programs), [release]);
  const given = Object.fromEntries([...secrets.keys()].map((name) => [name, "given"]));
  return pruned({
    page: pages.length === 1 ? pages[0] : pages,
    ...reach,
    secrets: given,
    ...(isAlone ? programs[release] : { programs }),
  });
}

/** The `networkPolicy.from` of each release that admits more than before. */
function renderAdmissions({ admissions }: ImportPlan, { releases }: Site): Edit[] {
  return [...new Set(admissions.map(({ server }) => server))].map((server) => {
    const former = releases.find(({ name }) => name === server)?.networkPolicy?.from ?? [];
    const clients = admissions
      .filter((admission) => admission.server === server)
      .map(({ client }) => client);
    return [["releases", server, "networkPolicy", "from"], [...new Set([...former, ...clients])]];
  });
}

function pruned(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields)
      .map(
        ([name, value]: [string, unknown]) =>
          [name, isMapping(value) ? pruned(value) : value] as const,
      )
      .filter(([, value]) =>
        typeof value === "object" ? Object.keys(value!).length > 0 : value !== undefined,
      ),
  );
}
