import { readInventory } from "../../inventory/project";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { publicKeysFor } from "../../provider/ssh/credentials";
import {
  configTextOf,
  exportedPassphrase,
  hasPassphrase,
  passphraseVariable,
  type Workspace,
} from "../pulumi-cli";
import type { Dialogue } from "../run";
import type { SiteContext } from "../site";
import { canDecrypt, exportState } from "../stack-state";
import { deriveSigner, encryptedStateKey, isStateKey, type Signer } from "../state-authentication";
import { findProjectFiles, packProject } from "./project";

/** The files of a stack that exist only on the workstation. */
export interface StackProject {
  readonly name: string;
  /**
   * Contents of Pulumi.STACK.yaml. It holds the salt, which is needed with the passphrase to
   * decrypt the secrets.
   */
  readonly settings: string;
  readonly inventory: string;
  /** A tar archive of the other files that it needs. */
  readonly project: Buffer;
  /** The workstation's public SSH keys, which `recover` offers to remove from the hosts. */
  readonly keys: readonly string[];
  /**
   * Authenticates the backup, and is no part of it. @default absent: the backup cannot be verified
   */
  readonly signer?: Signer | undefined;
}

export interface Stack extends StackProject {
  /** As `pulumi stack export` prints it, with encrypted secrets. */
  readonly state: string;
}

/** Prints what it leaves out. */
export async function readProject(
  name: string,
  context: Workspace & Omit<SiteContext, "session">,
): Promise<StackProject> {
  const { project, site, env, say } = context;
  const { paths, omissions } = findProjectFiles(project, name, site);
  for (const omission of omissions)
    say(`warning: ${omission}. It is not backed up with the state, so keep a copy elsewhere.`);
  return {
    name,
    settings: configTextOf(name, context),
    inventory: readInventory(project, name),
    project: await packProject(project, paths),
    keys: await publicKeysFor(site.hosts.map(accessOf), env),
  };
}

/**
 * For a backup outside a run. @throws Error with Pulumi's error message if there is no such stack
 */
export async function readStack(name: string, context: Workspace & SiteContext): Promise<Stack> {
  const project = await readProject(name, context);
  const state = await exportState(name, context);
  const typed = (await passphraseVariable(name, context))["PULUMI_CONFIG_PASSPHRASE"];
  const passphrase = typed ?? exportedPassphrase(context);
  // A mistyped one would make the backup look altered on the day of a recovery.
  const isProven = hasPassphrase(name, context) && passphrase && (await canDecrypt(name, context));
  const signer = await signerOf(name, { passphrase: isProven ? passphrase : undefined }, context);
  return { ...project, state, signer };
}

interface SigningSecrets {
  /** The stack's. */
  readonly passphrase: string | undefined;
  readonly stateKey?: string | undefined;
}

/** Warns if there is none. */
export async function signerOf(
  stack: string,
  { passphrase, stateKey }: SigningSecrets,
  context: Workspace & Dialogue,
): Promise<Signer | undefined> {
  const isUsed = hasPassphrase(stack, context);
  if (isUsed && passphrase) return deriveSigner(passphrase);
  const isStored = encryptedStateKey(configTextOf(stack, context)) !== undefined;
  if (isUsed && passphrase === undefined && isStored && isStateKey(stateKey))
    return deriveSigner(stateKey);
  const reason = isUsed
    ? `the stack's passphrase is missing, wrong or empty; run \`${command("backup", "state")}\` with it`
    : "the stack's secrets provider is not a passphrase";
  context.say(`warning: \`recover\` cannot verify this backup of the state, since ${reason}.`);
  return undefined;
}
