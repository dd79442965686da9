import { readdirSync } from "node:fs";
import { join } from "node:path";
import { quote, shellFile, shellScripts } from "../../provider/shell-file";
import { nodeConstants } from "../kubernetes/live/shell";

const name = "croft_lifecycle";

/** The modules of the Python package, by their path below a folder. */
export function packageFiles(folder: string): Record<string, string> {
  const source = join(__dirname, name);
  const modules = readdirSync(source).filter((file) => file.endsWith(".py"));
  return Object.fromEntries(
    modules.sort().map((file) => [`${folder}/${name}/${file}`, shellFile(source, file)]),
  );
}

const script = shellScripts(__dirname, "package.sh", nodeConstants);

/** Runs the package that a host has in that folder. @param args as shell text */
export const runStored = (folder: string, args: string) => script(`run_package ${folder} ${args}`);

/** Brings the package along, so that a command needs no `pulumi up` first, and both ends are of one version. */
export function runSent(args: string): string {
  const folder = '"$work"/.python';
  const files = Object.entries(packageFiles(folder)).map(
    ([path, text]) => `printf %s ${quote(text)} >${path}\n`,
  );
  return `set -e\nmkdir -p ${folder}/${name}\n${files.join("")}${runStored(folder, args)}`;
}
