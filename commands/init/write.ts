import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { dependenciesOf } from "../../inventory/project";
import { command } from "../../inventory/suggest";
import { localBackend } from "../local-backend";
import { subjectsOf } from "../trust/subjects";
import {
  type AlertChoice,
  type BackupChoice,
  type DomainChoice,
  type Files,
  type NewHost,
  projectFiles,
  siteFiles,
  stackFile,
} from "./files";
import { refuseOwnProgram, switchToTypeScript } from "./typescript";

export interface NewSite {
  /** Name of the site and of its stack. */
  readonly site: string;
  readonly machines: readonly NewHost[];
  /** Whether the program is to be an index.ts. */
  readonly typescript: boolean;
  /**
   * The backups of a complete site.
   * @default absent: a minimal one, without DNS, volumes, start page and backend
   */
  readonly complete?: BackupChoice;
  /** @default absent: it has no monitoring, unless a machine has that role */
  readonly receiver?: AlertChoice | undefined;
  /** Its virtual IP. @default absent: it has none */
  readonly address?: string | undefined;
  /** @default absent: its web apps are in SITE.internal, with the site's own CA */
  readonly web?: DomainChoice | undefined;
}

/**
 * Those files of a new site that do not exist yet, with their texts.
 * @param project folder of the project, which may be empty
 * @param croft folder of the running Croft
 * @throws InventoryError if the machines do not make a valid site; Error if it exists already
 */
export function filesToWrite(args: NewSite, project: string, croft: string): [string, string][] {
  const { site, machines, typescript, complete } = args;
  const inventory = `stacks/${site}.yaml`;
  if (hasInventory(site, project))
    throw new Error(
      `${inventory} exists already; edit it and run \`${command("init", site)}\`, or choose another name. For a new or reinstalled machine, see \`${command("host", "--help")}\``,
    );
  const schema = existsSync(join(project, "stacks/schema.json"))
    ? "schema.json"
    : "../node_modules/croft/stacks/schema.json";
  const files = siteFiles(site, machines, schema, complete, args.receiver, {
    virtualIp: args.address,
    web: args.web,
  });
  const missing = withProjectFiles(files, complete !== undefined, project, croft);
  subjectsOf({ file: inventory, text: files[inventory] ?? "" });
  if (typescript) refuseOwnProgram(project, croft);
  return missing;
}

export const hasInventory = (site: string, project: string): boolean =>
  existsSync(join(project, `stacks/${site}.yaml`));

/** Those of these files, and of a project's, that do not exist yet. */
function withProjectFiles(
  files: Files,
  withBackend: boolean,
  project: string,
  croft: string,
): [string, string][] {
  const isProject = existsSync(join(project, "Pulumi.yaml"));
  const all = { ...(isProject ? {} : projectFiles(sourceOf(croft), withBackend)), ...files };
  return Object.entries(all).filter(([path]) => !existsSync(join(project, path)));
}

/** Writes them. @returns their paths, relative to the project */
export function writeSite(args: NewSite, project: string, croft: string): string[] {
  return write(filesToWrite(args, project, croft), args.typescript, project, croft);
}

/**
 * Writes what is missing around an inventory that exists.
 * @returns the paths, relative to the project
 */
export function completeProject(
  { site, typescript }: Pick<NewSite, "site" | "typescript">,
  project: string,
  croft: string,
): string[] {
  if (typescript) refuseOwnProgram(project, croft);
  return write(withProjectFiles(stackFile(site), true, project, croft), typescript, project, croft);
}

function write(
  missing: readonly [path: string, text: string][],
  typescript: boolean,
  project: string,
  croft: string,
): string[] {
  for (const [path, text] of missing) {
    mkdirSync(dirname(join(project, path)), {
      recursive: true,
      ...(path === localBackend.ignoreFile && { mode: localBackend.mode }),
    });
    writeFileSync(join(project, path), text);
  }
  const written = missing.map(([path]) => path);
  if (!typescript) return written;
  const all = new Set([...written, ...switchToTypeScript(project, croft)]);
  return [...all].filter((path) => path !== "index.js");
}

/**
 * The dependency that Croft was installed from: a version, a URL or a file. @param croft its folder
 */
export function sourceOf(croft: string): string {
  const modules = dirname(croft);
  const uninstalled = new Error(
    "this folder has no Pulumi.yaml; install Croft into it with npm, and run `npx croft init` there",
  );
  if (basename(modules) !== "node_modules") throw uninstalled;
  const user = dirname(modules);
  const source = dependenciesOf(user)["croft"];
  if (source === undefined) throw uninstalled;
  return source.startsWith("file:") ? `file:${resolve(user, source.slice(5))}` : source;
}
