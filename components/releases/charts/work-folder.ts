import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * The project's folder for files that Croft derives from charts, and for notes of this workstation.
 * Whatever is missing there is written again.
 */
export const workFolder = ".croft";

/**
 * Writes atomically, since a command may run beside Pulumi.
 * @returns its path relative to the project
 */
export function putWorkFile(project: string, name: string, text: string, mode = 0o644): string {
  const path = `${workFolder}/${name}`;
  const file = join(project, path);
  if (existsSync(file) && readFileSync(file, "utf8") === text) return path;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(join(project, workFolder, ".gitignore"), "*\n");
  const temporary = join(project, workFolder, `new-${process.pid}`);
  writeFileSync(temporary, text, { mode });
  renameSync(temporary, file);
  return path;
}
