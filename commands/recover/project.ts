/** Turns a backup of the state into a project. */
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, join, resolve } from "node:path";
import { failedStateSeries } from "../../components/data/backups/live/places";
import { includedBy } from "../../inventory/include/files";
import { isTypeScript } from "../../inventory/include/resolve";
import { printable } from "../../inventory/one-line";
import { dependenciesOf, packageRoot, stacksOf } from "../../inventory/project";
import { passphraseVariable, pulumiOutput, usePassphrase } from "../pulumi-cli";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { confirm } from "../questions";
import { sourceOf } from "../init/write";
import { type SavedState, timeOf } from "../restore/saved-state";
import { agreed, type CommandContext, onTerminal } from "../run";
import { exportState, resourcesIn } from "../stack-state";
import { ensurePulumi } from "../up/cli";
import { ensureBackend } from "../up/stack";
import { unpackProject } from "./unpack";

/**
 * Has the files of the backup until the user agrees, then while they are put in place, and then
 * until all hosts have the new key.
 */
const reviewing = (project: string) => join(project, "restored/review");
const unpacking = (project: string) => join(project, "restored/unpacking");
const recovering = (project: string) => join(project, "restored/recovering");
const installedMark = (project: string) => join(recovering(project), "installed");

/**
 * The stack whose files an interrupted run has written.
 * @throws UsageError if the folder has another project
 */
export function unfinishedStack(project: string): string | undefined {
  if (existsSync(recovering(project))) return stacksOf(recovering(project))[0];
  if (existsSync(join(project, "Pulumi.yaml")) && !existsSync(unpacking(project)))
    throw new UsageError(
      `${project} has a project already, whose files would be overwritten; install Croft in a new folder, and run this there`,
    );
  return undefined;
}

/**
 * Lists the files, asks, and writes them. @returns the stack; undefined if the user does not agree
 */
export async function writeProject(
  saved: SavedState,
  yes: boolean,
  context: CommandContext,
): Promise<string | undefined> {
  const { project, say } = context;
  const { name, stack, files, verified } = saved;
  const running = dependenciesOf(project)["croft"] ?? sourceOf(packageRoot());
  const draft = reviewing(project);
  const draftProject = join(draft, "project");
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draftProject, { recursive: true, mode: 0o700 });
  for (const file of ["state.json", `Pulumi.${stack}.yaml`, "ssh-keys"])
    if (files.has(file)) writeFileSync(join(draft, file), files.get(file)!);
  for (const warning of unpackProject(saved, draftProject, running)) say(`warning: ${warning}`);
  const names = printable(readdirSync(draftProject).sort().join(", "));
  say(
    `\nThe ${verified ? "verified " : ""}backup of ${timeOf(saved)} has the state of the stack ${stack}, and ${names}.`,
  );
  if (verified?.isOfFailedRun ?? name.startsWith(failedStateSeries))
    say("It is of a run that has failed, so the preview shows what that run has left to do.");
  if (!files.has("project.tar"))
    say(
      "An older Croft has made it. Copy the lock file, charts, values files and your own code from elsewhere, if you have them.\n" +
        "Without the lock file, a tag like `latest` may resolve to a newer image.",
    );
  const isAgreed = verified
    ? yes || (await agreed(context, `write them to ${project}`))
    : await isTrusted(draft, context);
  if (!isAgreed) return undefined;

  const folder = unpacking(project);
  rmSync(draftProject, { recursive: true });
  rmSync(folder, { recursive: true, force: true });
  renameSync(draft, folder);
  unpackProject(saved, project, running);
  writeFileSync(join(folder, "croft-source"), croftSource(project, running, say));
  renameSync(folder, recovering(project));
  if (verified) usePassphrase(stack, context, verified.passphrase);
  return stack;
}

async function isTrusted(draft: string, context: CommandContext): Promise<boolean> {
  const situation =
    "\nNothing proves that this backup is yours: root on any host can have written it. Its program would run on this workstation,\n" +
    "with your SSH keys and the stack's passphrase, and so with root on every host.\n" +
    `Before you answer, read its files in ${draft}: above all package.json, package-lock.json,\n` +
    "Pulumi.yaml, the program, the files that the inventory includes, and its addresses and host keys. Compare Croft's package with one that you trust.";
  if (await confirm(context, situation, "Run this unverified project?")) return true;
  context.say("Nothing was run, and the files stay there. --at takes an earlier backup.");
  return false;
}

/** A package that was outside the project is now in it. */
function croftSource(project: string, running: string, say: CommandContext["say"]): string {
  const source = dependenciesOf(project)["croft"]!;
  if (!source.startsWith("file:")) return "";
  const path = source.slice("file:".length);
  const found = [basename(path), path].find((candidate) => existsSync(resolve(project, candidate)));
  if (found !== undefined) return `croft@file:${found}`;
  say(`warning: the backup lacks ${path}, so the project gets the Croft that is running.`);
  return `croft@${running}`;
}

/**
 * A backend that has outlived the workstation keeps its state, which may be newer.
 * @throws UsageError
 */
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

/**
 * This may replace the code that is running, so only the project's own Croft may do more than print
 * afterwards. @throws UsageError
 */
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
  writeFileSync(installedMark(project), "");
}

/** Whether the inventory runs code, which may import packages that are not installed yet. */
export const awaitsPackages = (project: string, stack: string): boolean =>
  includedBy(project, stack).some(isTypeScript) && !existsSync(installedMark(project));

/**
 * Only the Croft that the project names can read all of its inventory.
 * @returns whether its command has succeeded
 */
export async function runOwnCroft(
  stack: string,
  line: readonly string[],
  context: CommandContext,
): Promise<boolean> {
  const { project } = context;
  const env = { ...context.env, ...(await passphraseVariable(stack, context)) };
  const croft = join(project, "node_modules/.bin/croft");
  const run = () => spawnSync(croft, line, { cwd: project, env, stdio: "inherit" });
  return (await onTerminal(context, () => Promise.resolve(run()))).status === 0;
}

export const markFinished = (project: string) => rmSync(recovering(project), { recursive: true });
