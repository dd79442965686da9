import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, resolve } from "node:path";
import { fullName } from "../../components/releases/secrets";
import { layers } from "../../components/layers";
import { rewrite } from "../../inventory/edit";
import { textsOf } from "../../inventory/load";
import { printable } from "../../inventory/one-line";
import { examine, readSite, type Texts } from "../../inventory/read";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { filesOf } from "../site";
import { loadProject, type Look } from "./compose/load";
import { programName, slug } from "./members";
import { type ImportPlan, planImport } from "./plan";
import { renderRelease, withRelease } from "./render";
import { type OldPlace, renderReport } from "./report";
import { storeSecrets } from "./settings";

/** What the command line asks for. */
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

/** Writes a Compose file into a stack's inventory and settings. @throws UsageError, InventoryError: nothing is written then */
export async function importFile(args: FileArgs, context: CommandContext): Promise<boolean> {
  const files = filesOf(args.stack, context);
  const { plan, report } = convert(args, textsOf(files), lookAtDisk);
  const secrets = [...plan.passwords].flatMap(([name, value]) =>
    value === undefined ? [] : [[fullName(plan.release, name), value] as const],
  );
  await storeSecrets(args.stack, secrets, context);
  rewrite(resolve(context.project, files.inventory), (text) =>
    withRelease(text, plan.release, renderRelease(plan)),
  );
  for (const line of report) context.say(printable(line));
  return true;
}

/** Decides everything, and writes nothing. @throws UsageError if the inventory would be refused */
export function convert(
  args: FileArgs,
  texts: Texts,
  look: Look,
): { plan: ImportPlan; report: string[] } {
  const { stack, file, old } = args;
  const { inventory } = texts;
  const site = readSite(layers, texts);
  const project = loadProject(file, look, args.envFile);
  const folder = basename(old?.folder ?? dirname(resolve(file)));
  const stem = slug(basename(file).replace(/(docker-|podman-)?\bcompose\b|\.ya?ml$/g, ""));
  const release = args.release ?? programName(project.name || stem || folder);
  if (site.releases.some(({ name }) => name === release))
    throw new UsageError(
      `${inventory.file} already has a release ${release}; remove it there, or add --release with another name`,
    );
  const faultsWith = (words: object) => {
    const text = withRelease(inventory.text, release, words);
    return examine(layers, { ...texts, inventory: { ...inventory, text } }).faults;
  };
  const plan = planImport({
    release,
    prefix: project.name || folder.toLowerCase().replace(/[^\w-]/g, ""),
    project,
    site,
    // The inventory's own rules know who listens where.
    isFree: (port) =>
      !faultsWith({ image: "any:1", ports: [port], expose: { port, from: "home" } }).some(
        ({ path }) => path.includes(".expose"),
      ),
  });
  const faults = faultsWith(renderRelease(plan)).map(({ path, reason }) => `${path}: ${reason}`);
  if (faults.length > 0)
    throw new UsageError(
      [`With ${file}, ${inventory.file} would be refused; nothing was changed.`, ...faults].join(
        "\n  ",
      ),
    );
  return {
    plan,
    report: renderReport(plan, { stack, old, inventory: inventory.file, domain: site.web?.domain }),
  };
}

const mostBytes = 2 ** 20;

const lookAtDisk: Look = (written) => {
  const path = written.replace(/^~(?=\/)/, homedir);
  if (!existsSync(path)) return undefined;
  const found = statSync(path);
  if (!found.isFile() || found.size > mostBytes) return { isFolder: found.isDirectory() };
  try {
    const bytes = readFileSync(path);
    return {
      isFolder: false,
      ...(isUtf8(bytes) && !bytes.includes(0) && { text: bytes.toString() }),
    };
  } catch {
    // What a container wrote is often root's alone.
    return { isFolder: false };
  }
};
