import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { parse } from "yaml";
import { previewedInventory } from "./replacement";
import { didYouMean } from "./suggest";
import { readText } from "./text-file";

/**
 * The nearest folder upwards with a Pulumi.yaml: the engine starts the Pulumi program and plugins
 * in folders below it.
 */
export function projectFolder(from: string): string {
  if (existsSync(join(from, "Pulumi.yaml"))) return from;
  const parent = dirname(from);
  return parent === from ? process.cwd() : projectFolder(parent);
}

/** @param path absolute, and without links */
export const isInProject = (project: string, path: string): boolean =>
  path.startsWith(realpathSync(project) + sep);

interface ProjectSettings {
  readonly name?: string;
  readonly runtime?: { readonly options?: { readonly typescript?: boolean } };
  readonly backend?: { readonly url?: string };
}

/** The project's Pulumi.yaml; empty if it has none. */
export function settingsOf(project: string): ProjectSettings {
  const file = join(project, "Pulumi.yaml");
  return ((existsSync(file) && parse(readFileSync(file, "utf8"))) || {}) as ProjectSettings;
}

/** Where npm gets the project's dependencies from, by name; none without a package.json. */
export function dependenciesOf(project: string): Readonly<Record<string, string>> {
  const file = join(project, "package.json");
  const text = existsSync(file) ? readFileSync(file, "utf8") : "{}";
  return (JSON.parse(text) as { dependencies?: Record<string, string> }).dependencies ?? {};
}

/** Whether Pulumi compiles the project's program, as it does unless Pulumi.yaml says otherwise. */
export function runsTypeScript(project: string): boolean {
  const { runtime } = settingsOf(project);
  return runtime !== undefined && runtime.options?.typescript !== false;
}

/** Names of the stacks that have a Pulumi.<stack>.yaml. */
export function stacksOf(project: string): string[] {
  return readdirSync(project).flatMap((name) => /^Pulumi\.(.+)\.yaml$/.exec(name)?.[1] ?? []);
}

/**
 * Path of the inventory that a stack uses, relative to the project: from Pulumi.<stack>.yaml, or
 * the default.
 */
export function inventoryOf(project: string, stack: string, file = `Pulumi.${stack}.yaml`): string {
  const previewed = previewedInventory(stack);
  if (previewed !== undefined) return previewed;
  const usual = `stacks/${stack}.yaml`;
  try {
    const settings = parse(readFileSync(resolve(project, file), "utf8")) as {
      config?: Record<string, unknown>;
    } | null;
    const config = settings?.config ?? {};
    // The engine takes a key without a namespace for one of the project.
    const named = config["croft:inventory"] ?? config["inventory"];
    return typeof named === "string" && named !== "" ? named : usual;
  } catch {
    return usual;
  }
}

/** An encrypted value is a mapping with the key `secure`, at any depth of a structured value. */
export function isEncrypted(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return "secure" in value || Object.values(value).some(isEncrypted);
}

/**
 * The settings in Pulumi.<stack>.yaml as they are written, by their full keys: "croft:inventory".
 */
export function writtenConfigOf(project: string, stack: string): [key: string, value: unknown][] {
  const file = join(project, `Pulumi.${stack}.yaml`);
  const { config } = ((existsSync(file) && parse(readText(file))) || {}) as {
    config?: object | null;
  };
  const { name } = settingsOf(project);
  return Object.entries(config ?? {}).map(([key, value]) => [
    key.includes(":") ? key : `${name}:${key}`,
    value,
  ]);
}

/** As Pulumi gives a value to the program. */
export const configText = (value: unknown) =>
  typeof value === "string" ? value : JSON.stringify(value);

/** Those that are not secret, by the keys that `pulumi config set` takes. */
export function plainConfigOf(project: string, stack: string): Record<string, string> {
  const prefix = `${settingsOf(project).name}:`;
  const entries = writtenConfigOf(project, stack)
    .filter(([, value]) => !isEncrypted(value))
    .map(
      ([key, value]) =>
        [key.startsWith(prefix) ? key.slice(prefix.length) : key, configText(value)] as const,
    );
  return Object.fromEntries(entries);
}

/**
 * Text of a stack's own inventory file. @param path another one, relative to the project
 * @throws Error if there is none
 */
export function readInventory(
  root: string,
  stack: string,
  path = inventoryOf(root, stack),
): string {
  const full = resolve(root, path);
  if (!existsSync(full)) {
    const stacks = stacksOf(root);
    const advice = stacks.includes(stack)
      ? `write it, or correct croft:inventory in Pulumi.${stack}.yaml`
      : didYouMean(stack, stacks);
    throw new Error(`stack ${stack}: its inventory ${path} does not exist; ${advice}`);
  }
  return readText(full, path);
}

/**
 * Croft's own folder. Searched for upwards, since compiled files lie one level deeper than their
 * sources.
 */
export function packageRoot(): string {
  for (let folder = __dirname; folder !== dirname(folder); folder = dirname(folder)) {
    if (existsSync(join(folder, "package.json"))) {
      return folder;
    }
  }
  throw new Error(`no package.json above ${__dirname}`);
}
