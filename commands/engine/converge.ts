/** The only place where commands run `pulumi up` and `pulumi refresh`. */
import { existsSync, rmSync } from "node:fs";
import { homedir, hostname, userInfo } from "node:os";
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { withApi } from "../../components/kubernetes/live/api/https";
import { command } from "../../inventory/suggest";
import { withReport } from "../backup/report";
import { readStack } from "../backup/stack";
import { backUpState } from "../backup/state";
import { UsageError } from "../command-line";
import type { Workspace } from "../pulumi-cli";
import type { CommandContext } from "../run";
import { onSite } from "../site";
import { exportWithSecrets, resourcesIn } from "../stack-state";
import { attachedPulumi, briefPulumi, quietPulumi, showErrors } from "./pulumi";
import { type Scope, selectorsOf } from "./selectors";

const displays = { none: quietPulumi, steps: briefPulumi, full: attachedPulumi };

export interface Run {
  readonly stack: string;
  readonly scope: Scope;
  /**
   * A line for each step, or Pulumi's own output.
   * @default "steps"; with targets "none", since it is a part of another command
   */
  readonly display?: keyof typeof displays;
  /**
   * Whether only Helm releases can have edits. They fail by themselves in a run without the API.
   * @default false
   */
  readonly isOnlyHelm?: boolean;
  /** Further options of Pulumi. @default none */
  readonly options?: readonly string[];
  /**
   * Pulumi's own preview and question, or a function that replaces them.
   * @default absent: the user has agreed already
   */
  readonly confirmation?: "pulumi" | (() => Promise<boolean>);
}

export interface Outcome {
  /** Whether everything in the scope is applied. */
  readonly succeeded: boolean;
  /** Pulumi's, as far as it has not gone to the terminal. */
  readonly output: string;
  /** False if the site has backups, and the state is not in them. The user has been told. */
  readonly isBackedUp: boolean;
}

type Result = Omit<Outcome, "isBackedUp"> & { readonly isCancelled?: boolean };

/** As a local backend and Pulumi Cloud say it. */
const locked = /the stack is currently locked|Another update is currently in progress/;
/**
 * A `pulumi up` that has just freed a release's Lease, or that has met this command's, ends soon.
 */
const lockedSeconds = 60;

/**
 * Runs `pulumi up`, and once more if that has brought back the Kubernetes API. Each run backs up
 * the state and the project.
 */
export async function converge(run: Run, context: CommandContext): Promise<Outcome> {
  const apply = run.scope === "hosts" || run.isOnlyHelm ? update : updateWithApi;
  const [{ succeeded, output }, { isBackedUp, lines }] = await withReport(context, (reporting) =>
    apply(run, reporting),
  );
  for (const line of lines) context.say(line);
  return { succeeded, output, isBackedUp };
}

/**
 * A preview ignores the lock of a stack, so this takes it before a release is stopped. A refresh
 * does that without running the program. It makes the state's time newer, so it reads the machines,
 * which note a run that the state has missed.
 * @throws UsageError
 */
export async function requireUnlocked(stack: string, context: CommandContext): Promise<void> {
  const machines = { targets: ["**:Machine::*"], isParallel: true };
  const { succeeded, output } = await update({ stack, scope: machines }, context, "refresh");
  if (!succeeded)
    throw new UsageError(`${output}\nNothing was stopped, since \`pulumi up\` would fail.`);
}

/**
 * It waits for the stack's lock only if it has shown no preview, which the other run would make
 * untrue.
 */
async function update(
  {
    stack,
    scope,
    options = [],
    confirmation,
    display = typeof scope === "object" ? "none" : "steps",
  }: Run,
  context: CommandContext,
  verb: "up" | "refresh" = "up",
): Promise<Result> {
  if (typeof confirmation === "function" && !(await confirmation()))
    return { succeeded: false, output: "" };
  const args = [
    ...[verb, "--suppress-outputs"],
    ...(confirmation === "pulumi" ? [] : ["--yes", "--skip-preview"]),
    ...selectorsOf(scope),
    ...options,
  ];
  const deadline = Date.now() + (confirmation ? 0 : lockedSeconds * 1000);
  for (let isWaiting = false; ;) {
    const result = await displays[display](stack, args, context);
    const isLocked = !result.succeeded && !result.isCancelled && locked.test(result.output);
    if (isLocked && removeStaleLocks(result.output, context.project)) {
      context.say(`Removed the lock of the stack ${stack}, whose process is gone.`);
      continue;
    }
    if (!isLocked || Date.now() > deadline) {
      if (display !== "none") showErrors(result);
      return result;
    }
    if (!isWaiting)
      context.say(`Waiting for another run of Pulumi, which has locked the stack ${stack}.`);
    isWaiting = true;
    await pause(5000);
  }
}

/** Repeats a run that has begun without the Kubernetes API. */
async function updateWithApi(run: Run, context: CommandContext): Promise<Result> {
  // If the state cannot be decrypted, the run says so.
  const atStart = apiOutage(run.stack, context).catch(() => undefined);
  const [first, formerOutage] = await Promise.all([update(run, context), atStart]);
  if (formerOutage === undefined) return first;
  if (first.isCancelled) return { ...first, succeeded: false };
  const outage = await apiOutage(run.stack, context);
  if (outage === undefined) {
    context.say(
      "\nThe Kubernetes API was unavailable when this run began, so its objects were skipped. A second run applies them.",
    );
    return update(run, context);
  }
  if (first.succeeded)
    context.say(
      `Kubernetes objects and releases were skipped, since this workstation cannot reach the API: ${outage}\n` +
        `\`${command("status")}\` shows whether the cluster works. Remove the cause, and run this again.`,
    );
  return { ...first, succeeded: false };
}

const backUp = onSite(
  async ({ stack }: { stack: string }, context) =>
    context.site.backups === undefined || backUpState(await readStack(stack, context), context),
);

/**
 * Backs up the state and the project outside a run, and reports a failure. @returns false after one
 */
export function saveState(stack: string, context: CommandContext): Promise<boolean> {
  return backUp({ stack }, context).catch(({ message }: Error) => {
    const again = command("backup", `state --stack ${stack}`);
    context.say(
      `The changes are applied, but the state is not backed up: ${message}\nRemove the cause, and run \`${again}\`.`,
    );
    return false;
  });
}

/**
 * Why Pulumi's kubernetes plugin would skip its objects in a run that begins now. It tries the
 * kubeconfig in the state once, and reports a failure only as a warning.
 * @returns undefined if the API answers, or if the state has no such provider
 */
async function apiOutage(stack: string, workspace: Workspace): Promise<string | undefined> {
  const state = await exportWithSecrets(stack, workspace);
  const provider = resourcesIn(state).find(({ urn }) =>
    urn.endsWith("Datacentre$pulumi:providers:kubernetes::kubernetes"),
  );
  const input = provider?.inputs?.["kubeconfig"] as string | { plaintext: string } | undefined;
  if (input === undefined) return undefined;
  const kubeconfig = typeof input === "string" ? input : (JSON.parse(input.plaintext) as string);
  return withApi(kubeconfig, (api) => api.get("/api")).then(
    () => undefined,
    ({ message }: Error) => message,
  );
}

/** How a file backend lists a lock. @see checkForLock in pkg/backend/diy/lock.go of Pulumi */
const listedLock = /^\s*file:\/\/(.*?\.json)(?:\?\S*)?: created by (.*) \(pid (\d+)\) at /gm;

/**
 * Removes the locks that a process of this user on this workstation has left behind. Of any other,
 * nobody here can tell.
 * @param message Pulumi's error
 * @returns whether there were any
 */
export function removeStaleLocks(message: string, project: string): boolean {
  const stale = [...message.matchAll(listedLock)]
    .filter(
      ([, , owner, pid]) => owner === `${userInfo().username}@${hostname()}` && isGone(Number(pid)),
    )
    .map(([, path]) => resolve(project, decodeURIComponent(path!).replace(/^~/, homedir())))
    .filter((file) => existsSync(file));
  for (const file of stale)
    for (const suffix of ["", ".attrs"]) rmSync(file + suffix, { force: true });
  return stale.length > 0;
}

function isGone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}
