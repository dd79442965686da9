import { randomInt } from "node:crypto";
import { chmodSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { rewrite } from "../../inventory/edit";
import { readInventory, settingsOf, stacksOf } from "../../inventory/project";
import {
  hasBackend,
  isPassphraseExported,
  pulumiOutput,
  runPulumi,
  wasCreated,
  type Workspace,
} from "../pulumi-cli";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import { localBackend } from "../local-backend";
import type { CommandContext } from "../run";
import { exportState } from "../stack-state";
import { readConfig } from "../store-secrets";

/** What a run begins with. */
export interface StackContents {
  /** As exported. */
  readonly state: string;
  readonly config: Awaited<ReturnType<typeof readConfig>>;
}

export async function readContents(stack: string, workspace: Workspace): Promise<StackContents> {
  const [state, config] = await Promise.all([
    exportState(stack, workspace),
    readConfig(stack, workspace),
  ]);
  return { state, config };
}

/**
 * `ensureStack`, with the stack's contents. If they can be read, it exists, which saves a start of
 * Pulumi.
 */
export async function openStack(stack: string, context: CommandContext) {
  readInventory(context.project, stack);
  if (wasCreated(stack, context) && hasBackend(context)) {
    ensureBackend(context);
    const contents = await readContents(stack, context).catch(() => undefined);
    if (contents !== undefined) return { env: context.env, ...contents };
  }
  const env = await ensureStack(stack, context);
  return { env, ...(await readContents(stack, { ...context, env })) };
}

/**
 * Creates the stack if it has never existed. @returns the environment, with the passphrase that was
 * chosen @throws UsageError
 */
export async function ensureStack(
  stack: string,
  context: CommandContext,
): Promise<NodeJS.ProcessEnv> {
  // A misspelt name must not become a stack.
  readInventory(context.project, stack);
  const existing = stacksOf(context.project).find((candidate) => wasCreated(candidate, context));
  if (existing !== undefined && !hasBackend(context))
    throw new UsageError(
      `Pulumi is not logged in; run \`pulumi login\` with the backend that has the stack ${existing}`,
    );
  ensureBackend(context);
  const { succeeded, stderr } = await runPulumi(stack, ["stack", "--show-name"], context, {
    withoutSecrets: true,
  });
  if (succeeded) return context.env;
  if (!stderr.includes("no stack named")) throw new UsageError(stderr);
  // With an empty state, a run would give running hosts new keys and CAs.
  if (wasCreated(stack, context))
    throw new UsageError(
      `Pulumi.${stack}.yaml belongs to a stack whose state is not in this backend. Copy it from the workstation that has it, or ` +
        `get it from the backups with \`${command("restore", `state --stack ${stack}`)}\`. ` +
        `If the site was never brought up, run \`pulumi stack init ${stack}\`.`,
    );
  const env = { ...context.env, ...(await newPassphrase(stack, context)) };
  await pulumiOutput(stack, ["stack", "init", "--secrets-provider", "passphrase"], {
    ...context,
    env,
  });
  context.say(`Created the stack ${stack}.`);
  return env;
}

/** Gives a project without a backend the local one, and keeps that private. */
export function ensureBackend(context: CommandContext): void {
  const { project, say } = context;
  if (!hasBackend(context)) {
    rewrite(join(project, "Pulumi.yaml"), (text) => `${text.trimEnd()}\n${localBackend.settings}`);
    say(`Pulumi.yaml now names the backend ${localBackend.url}.`);
  }
  const file = join(project, localBackend.ignoreFile);
  if (settingsOf(project).backend?.url !== localBackend.url) return;
  if (!existsSync(dirname(file))) {
    mkdirSync(dirname(file));
    writeFileSync(file, localBackend.ignored);
  }
  // Git does not keep the mode of a folder.
  chmodSync(dirname(file), localBackend.mode);
}

async function newPassphrase(stack: string, { env, askSecretly, say }: CommandContext) {
  if (isPassphraseExported(env)) return {};
  if (askSecretly === undefined)
    throw new UsageError(
      `the new stack ${stack} needs a passphrase; run this in a terminal, or export PULUMI_CONFIG_PASSPHRASE`,
    );
  say(
    "A passphrase encrypts the site's keys and secrets. Write it down, since it cannot be recovered.",
  );
  const generated = generatePassphrase();
  for (;;) {
    const typed = await askSecretly(
      `New passphrase of the stack ${stack}, or Enter for a generated one: `,
    );
    if (typed === "") say(`Your passphrase is ${generated}`);
    const passphrase = typed || generated;
    if (passphrase !== (await askSecretly("Repeat it: "))) say("The two differ.");
    else return { PULUMI_CONFIG_PASSPHRASE: passphrase };
  }
}

/** 99 bits in four groups, without characters that look alike on paper. */
function generatePassphrase(): string {
  const alphabet = "abcdefghjkmnpqrstuvwxyz23456789";
  const group = () =>
    Array.from({ length: 5 }, () => alphabet[randomInt(alphabet.length)]).join("");
  return Array.from({ length: 4 }, group).join("-");
}
