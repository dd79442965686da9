import { readInventory } from "../../inventory/project";
import {
  configTextOf,
  exportedPassphrase,
  hasPassphrase,
  passphraseVariable,
  type Workspace,
} from "../pulumi-cli";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { publicKeysFor } from "../../provider/ssh/credentials";
import type { SiteContext } from "../site";
import { canDecrypt, exportState } from "../stack-state";
import { signingKey } from "../state-authentication";
import { findProjectFiles, packProject } from "./project";

/** The parts of a stack that exist only on the workstation. */
export interface Stack {
  readonly name: string;
  /** As `pulumi stack export` prints it, with encrypted secrets. */
  readonly state: string;
  /** Contents of Pulumi.STACK.yaml. It holds the salt, which is needed with the passphrase to decrypt the secrets. */
  readonly settings: string;
  readonly inventory: string;
  /** A tar archive of the other files that it needs. */
  readonly project: Buffer;
  /** The workstation's public SSH keys, which `recover` offers to remove from the hosts. */
  readonly keys: readonly string[];
  /** Authenticates the backup, and is no part of it. @default absent: it is unknown, or the stack has none */
  readonly passphrase?: string | undefined;
}

/** Prints what it leaves out. @throws Error with Pulumi's error message if there is no such stack */
export async function readStack(name: string, context: Workspace & SiteContext): Promise<Stack> {
  const { project, site, env, say } = context;
  const { paths, omissions } = findProjectFiles(project, name, site);
  for (const omission of omissions)
    say(`warning: ${omission}. It is not backed up with the state, so keep a copy elsewhere.`);
  return {
    name,
    state: await exportState(name, context),
    passphrase: await provenPassphrase(name, context),
    settings: configTextOf(name, context),
    inventory: readInventory(project, name),
    project: await packProject(project, paths),
    keys: await publicKeysFor(site.hosts.map(accessOf), env),
  };
}

async function passphraseOf(stack: string, workspace: Workspace): Promise<string | undefined> {
  const typed = (await passphraseVariable(stack, workspace))["PULUMI_CONFIG_PASSPHRASE"];
  return typed ?? exportedPassphrase(workspace);
}

/** Begins to derive the key for a backup that will follow. That backup reports a failure. */
export async function prepareSigning(stack: string, workspace: Workspace): Promise<void> {
  const passphrase = await passphraseOf(stack, workspace);
  if (passphrase) signingKey(passphrase).catch(() => undefined);
}

/** A mistyped one would make the backup look altered on the day of a recovery. */
async function provenPassphrase(
  stack: string,
  context: Workspace & SiteContext,
): Promise<string | undefined> {
  const passphrase = await passphraseOf(stack, context);
  const isUsed = hasPassphrase(stack, context);
  if (isUsed && passphrase && (await canDecrypt(stack, context))) return passphrase;
  const reason = isUsed
    ? `the stack's passphrase is ${passphrase ? "wrong" : "missing or empty"}; run \`${command("backup", "state")}\` with it`
    : "the stack's secrets provider is not a passphrase";
  context.say(`warning: \`recover\` cannot verify this backup of the state, since ${reason}.`);
  return undefined;
}
