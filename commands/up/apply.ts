import { command } from "../../inventory/suggest";
import { testNewReceivers } from "../alert/command";
import { readStack } from "../backup/stack";
import { backUpState } from "../backup/state";
import { attachedPulumi, upInParallel } from "../pulumi";
import { agreed, type CommandContext } from "../run";
import { onSite } from "../site";
import { exportState, lastUpOf } from "../stack-state";
import { apiOutage } from "./api";
import { lastMile } from "./last-mile";
import { printSummary } from "./preview";

export interface UpArgs {
  readonly stack: string;
  /** For Pulumi. */
  readonly options: readonly string[];
  /** Whether Croft's summary replaces Pulumi's preview. */
  readonly summary: boolean;
}

/** Runs `pulumi up`, and once more if that has brought back the Kubernetes API. @returns whether everything is applied */
export async function applyAll(
  { stack, options, summary }: UpArgs,
  context: CommandContext,
): Promise<boolean> {
  const run = async () =>
    summary
      ? (await printSummary(stack, options, context)) &&
        (options.includes("--yes") || (await agreed(context, "perform this update"))) &&
        attachedPulumi(stack, [...upInParallel, ...options], context)
      : attachedPulumi(stack, ["up", "--suppress-outputs", ...options], context);
  if ((await apiOutage(stack, context)) === undefined) return run();
  let isCancelled = false;
  const cancel = () => (isCancelled = true);
  process.on("SIGINT", cancel);
  const succeeded = await run().finally(() => process.off("SIGINT", cancel));
  if (isCancelled) return false;
  const outage = await apiOutage(stack, context);
  if (outage === undefined) {
    context.say(
      "\nThe Kubernetes API was unavailable when this run began, so its objects were skipped. A second run applies them.",
    );
    return run();
  }
  if (succeeded)
    context.say(
      `Kubernetes objects and releases were skipped, since this workstation cannot reach the API: ${outage}\n` +
        `\`${command("status")}\` shows whether the cluster works. Remove the cause, and run this again.`,
    );
  return false;
}

/**
 * Backs up the state after work that runs Pulumi, also if it fails. After a success, it tests the site from this workstation.
 * @returns whether the work and the backup have succeeded
 */
export async function withStateBackup(
  stack: string,
  context: CommandContext,
  work: () => Promise<boolean>,
): Promise<boolean> {
  const before = await exportState(stack, context);
  let succeeded = false;
  try {
    succeeded = await work();
  } finally {
    if (!succeeded && (await exportState(stack, context)) !== before)
      await saveFailed({ stack, before }, context).catch(({ message }: Error) =>
        context.say(`The state of this failed run is not backed up: ${message}`),
      );
  }
  return succeeded && finish({ stack }, context);
}

interface Run {
  readonly stack: string;
  /** The state that it began with. */
  readonly before: string;
}

const saveFailed = onSite(
  async ({ stack, before }: Run, context) =>
    context.site.backups === undefined ||
    backUpState(await readStack(stack, context), context, lastUpOf(before)),
);

const finish = onSite(async ({ stack }: Pick<Run, "stack">, context) => {
  const { site, say } = context;
  const isBackedUp =
    site.backups === undefined ||
    (await readStack(stack, context)
      .then((saved) => backUpState(saved, context))
      .catch(({ message }: Error) => {
        const again = command("backup", `state --stack ${stack}`);
        say(
          `The site is up to date, but its state is not backed up: ${message}\nRemove the cause, and run \`${again}\`.`,
        );
        return false;
      }));
  await testNewReceivers(context).catch(({ message }: Error) =>
    say(`No test alert was sent: ${message}`),
  );
  await lastMile(site, await exportState(stack, context), context);
  return isBackedUp;
});
