/**
 * Writes the project of a backup into a folder, and nothing outside it, whatever the backup says.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { extract, type ReadEntry } from "tar";
import { parseDocument } from "yaml";
import { dependenciesOf, inventoryOf } from "../../inventory/project";
import { projectFiles } from "../init/files";
import type { SavedState } from "../restore/saved-state";

/** The installed packages are running, and may be links to other folders. */
const isInProject = (path: string) =>
  !/^(\/|(\.\.|node_modules)(\/|$))/i.test(posix.normalize(path));

/**
 * node-tar extracts nothing through a link. A ".." after a name could leave the folder by way of
 * another link.
 */
function staysInProject({ path, type, linkpath = "" }: ReadEntry): boolean {
  if (!isInProject(path)) return false;
  if (type !== "SymbolicLink") return true;
  const isDirect = !/^\/|(^|\/)\.\.(\/|$)/.test(linkpath.replace(/^(\.\.?(\/|$))*/, ""));
  return isDirect && isInProject(posix.join(posix.dirname(path), linkpath));
}

/**
 * @param running the source of the Croft that is running, for a backup without a program
 * @returns a sentence for each file that is not where the backup wants it
 */
export function unpackProject(
  { stack, files }: SavedState,
  folder: string,
  running: string,
): string[] {
  const warnings: string[] = [];
  const write = (path: string, content: string | Buffer) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  };
  const filter = (path: string, entry: unknown) => {
    const stays = staysInProject(entry as ReadEntry);
    if (!stays)
      warnings.push(
        `${JSON.stringify(path)} leads outside the project's own files, and is left out.`,
      );
    return stays;
  };
  const archive = files.get("project.tar");
  if (archive) extract({ cwd: folder, sync: true, preserveOwner: false, filter }).end(archive);
  // An older backup has no program, and that of a site in a clone of Croft has the clone's
  // settings.
  if (!archive || !("croft" in dependenciesOf(folder)))
    for (const [path, text] of Object.entries(projectFiles(running))) write(path, text);

  const settings = `Pulumi.${stack}.yaml`;
  write(settings, files.get(settings)!);
  let inventory = inventoryOf(folder, stack);
  if (!isInProject(inventory)) {
    const outside = JSON.stringify(inventory);
    inventory = `stacks/${stack}.yaml`;
    const document = parseDocument(String(files.get(settings)));
    document.deleteIn(["config", "inventory"]);
    document.setIn(["config", "croft:inventory"], inventory);
    write(settings, document.toString({ lineWidth: 0 }));
    warnings.push(`the inventory ${outside} is outside the project, so it becomes ${inventory}.`);
  }
  write(inventory, files.get("inventory.yaml")!);
  return warnings;
}
