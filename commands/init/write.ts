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
  type NewHost,
  projectFiles,
  siteFiles,
} from "./files";
import { refuseOwnProgram, switchToTypeScript } from "./typescript";

export interface NewSite {
  /** Name of the site and of its stack. */
  readonly site: string;
  readonly machines: readonly NewHost[];
  /** Whether the program is to be an index.ts. */
  readonly typescript: boolean;
  /** The backups of a complete site. @default absent: a minimal one, without DNS, volumes, start page and backend */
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
  if (existsSync(join(project, inventory)))
    throw new Error(
      `${inventory} exists already; edit it, or choose another name. For a new or reinstalled machine, see \`${command("host", "--help")}\``,
    );
  const schema = existsSync(join(project, "stacks/schema.json"))
    ? "schema.json"
    : "../node_modules/croft/stacks/schema.json";
  const files = {
    ...(existsSync(join(project, "Pulumi.yaml"))
      ? {}
      : projectFiles(sourceOf(croft), complete !== undefined)),
    ...siteFiles(site, machines, schema, complete, args.receiver, {
      virtualIp: args.address,
      web: args.web,
    }),
  };
  subjectsOf({ file: inventory, text: files[inventory] ?? "" });
  if (typescript) refuseOwnProgram(project, croft);
  return Object.entries(files).filter(([path]) => !existsSync(join(project, path)));
}

/** Writes them. @returns their paths, relative to the project */
export function writeSite(args: NewSite, project: string, croft: string): string[] {
  const missing = filesToWrite(args, project, croft);
  for (const [path, text] of missing) {
    mkdirSync(dirname(join(project, path)), {
      recursive: true,
      ...(path === localBackend.ignoreFile && { mode: localBackend.mode }),
    });
    writeFileSync(join(project, path), text);
  }
  const written = missing.map(([path]) => path);
  if (!args.typescript) return written;
  const all = new Set([...written, ...switchToTypeScript(project, croft)]);
  return [...all].filter((path) => path !== "index.js");
}

/** The dependency that Croft was installed from: a version, a URL or a file. @param croft its folder */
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
