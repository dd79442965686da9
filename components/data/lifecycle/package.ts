import { join } from "node:path";
import { quote, shellFile, shellScripts } from "#provider/shell-file";
import { nodeConstants } from "../../kubernetes/live/shell";

const name = "croft_lifecycle";

/** The modules of the Python package that an entry point imports, by their path below a folder. */
export function packageFiles(folder: string, entry = "__main__"): Record<string, string> {
  const textOf = (module: string) => shellFile(join(__dirname, name), `${module}.py`);
  const modules = new Set(["__init__", entry]);
  for (const module of modules)
    for (const [, imported] of textOf(module).matchAll(/^from \.(?: import )?(\w+)/gm))
      modules.add(imported!);
  return Object.fromEntries(
    [...modules].sort().map((module) => [`${folder}/${name}/${module}.py`, textOf(module)]),
  );
}

const script = shellScripts(__dirname, "package.sh", nodeConstants);

/** Runs the package that a host has in that folder. @param args as shell text */
export const runStored = (folder: string, args: string) => script(`run_package ${folder} ${args}`);

const sentFolder = '"$work"/.python';

/**
 * Brings the package along, so that a command needs no `pulumi up` first, and both ends are of one
 * version.
 */
export function sendPackage(entry?: string): string {
  const files = Object.entries(packageFiles(sentFolder, entry)).map(
    ([path, text]) => `printf %s ${quote(text)} >${path}\n`,
  );
  return `set -e\nmkdir -p ${sentFolder}/${name}\n${files.join("")}`;
}

export const runSent = (args: string) => sendPackage() + runStored(sentFolder, args);
