/** Turns a backup of the state into a project. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { extract, list } from "tar";
import { failedStateSeries } from "../../components/backups/live/places";
import { dependenciesOf, inventoryOf, packageRoot, stacksOf } from "../../inventory/project";
import { pulumiOutput } from "../../inventory/pulumi-cli";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { projectFiles } from "../init/files";
import { sourceOf } from "../init/write";
import { agreed, type CommandContext } from "../run";
import { exportState, resourcesIn } from "../stack-state";
import { ensurePulumi } from "../up/cli";
import { ensureBackend } from "../up/stack";
import type { SavedState } from "./states";

/** Has the files of the backup while they are put in place, and then until all hosts have the new key. */
const unpacking = (project: string) => join(project, "restored/unpacking");
const recovering = (project: string) => join(project, "restored/recovering");

/** The stack whose files an interrupted run has written. @throws UsageError if the folder has another project */
export function unfinishedStack(project: string): string | undefined {
  if (existsSync(recovering(project))) return stacksOf(recovering(project))[0];
  if (existsSync(join(project, "Pulumi.yaml")) && !existsSync(unpacking(project)))
    throw new UsageError(
      `${project} has a project already, whose files would be overwritten; install Croft in a new folder, and run this there`,
    );
  return undefined;
}

/** Lists the files, asks, and writes them. @returns the stack; undefined if the user does not agree */
export async function writeProject(
  { name, time, content }: SavedState,
  yes: boolean,
  context: CommandContext,
): Promise<string | undefined> {
  const { project, say } = context;
  const folder = unpacking(project);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  extract({ cwd: folder, sync: true, preserveOwner: false }).end(content);
  const stack = stacksOf(folder)[0]!;
  const [settings, archive] = [`Pulumi.${stack}.yaml`, join(folder, "project.tar")];
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const saved: string[] = [];
  if (existsSync(archive))
    list({ file: archive, sync: true, onReadEntry: ({ path }) => saved.push(join(path)) });
  const running = dependenciesOf(project)["croft"] ?? sourceOf(packageRoot());
  const own = { [settings]: read(settings), [inventoryOf(folder, stack)]: read("inventory.yaml") };
  const names = new Set([...Object.keys(own), ...saved].map((path) => path.replace(/\/.*/, "/")));
  say(
    `\nThe backup of ${time} has the state of the stack ${stack}, and ${[...names].sort().join(", ")}.`,
  );
  if (name.startsWith(failedStateSeries))
    say("It is of a run that has failed, so the preview shows what that run has left to do.");
  if (saved.length === 0)
    say(
      "An older Croft has made it. Copy the lock file, charts, values files and your own code from elsewhere, if you have them.\n" +
        "Without the lock file, a tag like `latest` may resolve to a newer image.",
    );
  if (!yes && !(await agreed(context, `write them to ${project}`))) {
    rmSync(folder, { recursive: true });
    return undefined;
  }
  if (saved.length > 0) extract({ file: archive, cwd: project, sync: true, preserveOwner: false });
  // An older backup has no program, and that of a site in a clone of Croft has the clone's settings.
  const hasProgram = saved.length > 0 && "croft" in dependenciesOf(project);
  for (const [path, text] of Object.entries({
    ...(!hasProgram && projectFiles(running)),
    ...own,
  })) {
    mkdirSync(dirname(resolve(project, path)), { recursive: true });
    writeFileSync(resolve(project, path), text);
  }
  writeFileSync(join(folder, "croft-source"), croftSource(project, running, say));
  renameSync(folder, recovering(project));
  return stack;
}

/** A package that was outside the project is now in it. */
function croftSource(project: string, running: string, say: CommandContext["say"]): string {
  const source = dependenciesOf(project)["croft"]!;
  if (!source.startsWith("file:")) return "";
  const path = source.slice("file:".length);
  const found = [basename(path), path].find((one) => existsSync(resolve(project, one)));
  if (found !== undefined) return `croft@file:${found}`;
  say(`warning: the backup lacks ${path}, so the project gets the Croft that is running.`);
  return `croft@${running}`;
}

/** A backend that has outlived the workstation keeps its state, which may be newer. @throws UsageError */
export async function importState(stack: string, context: CommandContext): Promise<void> {
  await ensurePulumi(context);
  ensureBackend(context);
  try {
    await pulumiOutput(stack, ["stack", "select", "--create"], context);
    if (resourcesIn(await exportState(stack, context)).length > 0)
      return context.say(`The backend has a state of ${stack} already, and keeps it.`);
    await pulumiOutput(
      stack,
      ["stack", "import", "--file", join(recovering(context.project), "state.json")],
      context,
    );
  } catch (error) {
    if (!(error as Error).message.includes("incorrect passphrase")) throw error;
    throw new UsageError(
      `That is not the passphrase of the stack ${stack}; run this again with the one that you chose at the first \`up\`.`,
    );
  }
  context.say(`The state of ${stack} is imported.`);
}

/** The public SSH keys of the lost workstation; undefined if the backup does not record them. */
export function formerKeys(project: string): string[] | undefined {
  const file = join(recovering(project), "ssh-keys");
  return existsSync(file) ? rows(readFileSync(file, "utf8")) : undefined;
}

/** This may replace the code that is running, so it comes last. @throws UsageError */
export function installPackages({ project, env, say }: CommandContext): void {
  say("Installing the project's packages.");
  const croft = rows(readFileSync(join(recovering(project), "croft-source"), "utf8"));
  const { status } = spawnSync(
    "npm",
    ["install", "--prefix", ".", "--no-audit", "--no-fund", ...croft],
    {
      cwd: project,
      env,
      stdio: ["ignore", "inherit", "inherit"],
    },
  );
  if (status !== 0)
    throw new UsageError(
      "`npm install` has failed, as shown above. Remove the cause, and run this command again.",
    );
  // A later run must not undo an upgrade of Croft.
  writeFileSync(join(recovering(project), "croft-source"), "");
}

export const markFinished = (project: string) => rmSync(recovering(project), { recursive: true });
