/** The one place where commands start the Pulumi CLI. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { settingsOf } from "../inventory/project";
import { command } from "../inventory/suggest";
import { UsageError } from "../inventory/usage-error";
import { ignoringHangUp, watchCancellation } from "./cancellation";

/** Where Pulumi runs. */
export interface Workspace {
  /** Folder with the Pulumi.yaml. */
  readonly project: string;
  readonly env: NodeJS.ProcessEnv;
  /** Does not show what is typed. @default absent: nobody is there */
  readonly askSecretly?: (question: string) => Promise<string>;
}

export interface PulumiOptions {
  /** For its standard input, which no process list shows. */
  readonly input?: string;
  /** It neither encrypts nor decrypts, so nobody is asked for the passphrase. */
  readonly withoutSecrets?: true;
  /** It uses the standard input and output of this process, and may ask questions. */
  readonly attached?: true;
  readonly variables?: NodeJS.ProcessEnv;
  /** It holds the stack's lock, so it has to be cancelled in good order. */
  readonly isUpdate?: true;
  /** Gets each line of its standard output at once. */
  readonly onLine?: (line: string) => void;
}

export interface PulumiResult {
  readonly succeeded: boolean;
  readonly stdout: string;
  /** Trimmed. */
  readonly stderr: string;
  /** Both streams in the order of their arrival, trimmed. */
  readonly output: string;
  /** Whether Ctrl-C or a hang-up has ended an update. */
  readonly isCancelled: boolean;
}

const pulumiHome = (env: NodeJS.ProcessEnv) =>
  env["PULUMI_HOME"] || join(env["HOME"] ?? homedir(), ".pulumi");

/** Where Pulumi's own installer puts the CLI. It is searched after the PATH. */
export const pulumiFolder = (env: NodeJS.ProcessEnv) => join(pulumiHome(env), "bin");

const searchPath = (env: NodeJS.ProcessEnv) => [
  ...(env["PATH"]?.split(delimiter) ?? []),
  pulumiFolder(env),
];

export const hasPulumi = (env: NodeJS.ProcessEnv) =>
  searchPath(env).some((folder) => existsSync(join(folder, "pulumi")));

/** Reads that the engine starts at the same time travel to each host in one round trip. */
const environmentOf = (env: NodeJS.ProcessEnv) => ({
  PULUMI_PARALLEL: "4096",
  ...env,
  PATH: searchPath(env).join(delimiter),
});

const textAt = (file: string) => (existsSync(file) ? readFileSync(file, "utf8") : "");

/**
 * Without one, Pulumi would begin a login to Pulumi Cloud.
 * @see GetCurrentCloudURL in pkg/workspace of Pulumi
 */
export function hasBackend({ project, env }: Workspace): boolean {
  const logins = join(env["PULUMI_CREDENTIALS_PATH"] || pulumiHome(env), "credentials.json");
  const named =
    env["PULUMI_BACKEND_URL"] || env["PULUMI_ACCESS_TOKEN"] || settingsOf(project).backend?.url;
  return Boolean(named) || /"current":\s*"[^"]/.test(textAt(logins));
}

/** The choice of `pulumi stack select`. */
export function selectedStack(workspace: Workspace): string | undefined {
  if (!hasBackend(workspace)) return undefined;
  const options = { cwd: workspace.project, env: environmentOf(workspace.env) };
  const { status, stdout } = spawnSync(
    "pulumi",
    ["stack", "--show-name", "--non-interactive"],
    options,
  );
  return status === 0 ? String(stdout).trim() : undefined;
}

/** The file with a stack's configuration. */
export function configFileOf(stack: string, { project, env }: Workspace): string {
  return resolve(project, env["PULUMI_OPTION_CONFIG_FILE"] ?? `Pulumi.${stack}.yaml`);
}

/** Its text; empty if there is no such file. */
export const configTextOf = (stack: string, workspace: Workspace) =>
  textAt(configFileOf(stack, workspace));

/** Whether the stack's configuration shows that it exists in some backend. */
export const wasCreated = (stack: string, workspace: Workspace) =>
  /\b(encryptionsalt|secretsprovider|secure):/.test(configTextOf(stack, workspace));

export const isPassphraseExported = (env: NodeJS.ProcessEnv) =>
  "PULUMI_CONFIG_PASSPHRASE" in env || "PULUMI_CONFIG_PASSPHRASE_FILE" in env;

/** What was typed, by configuration file, so that a command asks once. */
const passphrases = new Map<string, Promise<string>>();

/** Those that have verified a backup, by configuration file. */
const verifiedPassphrases = new Map<string, string>();

/** Whether the stack's secrets provider is a passphrase. */
export const hasPassphrase = (stack: string, workspace: Workspace) =>
  configTextOf(stack, workspace).includes("encryptionsalt:");

/** @see readPassphrase in pkg/secrets/passphrase of Pulumi */
export function exportedPassphrase({ project, env }: Workspace): string | undefined {
  const file = env["PULUMI_CONFIG_PASSPHRASE_FILE"];
  return (
    env["PULUMI_CONFIG_PASSPHRASE"] ?? (file ? textAt(resolve(project, file)).trim() : undefined)
  );
}

/** For the rest of the command, in place of a question and of the environment's. */
export function usePassphrase(stack: string, workspace: Workspace, passphrase: string): void {
  verifiedPassphrases.set(configFileOf(stack, workspace), passphrase);
}

/** The variable with the stack's passphrase, unless it has none or the environment has it. */
export async function passphraseVariable(
  stack: string,
  workspace: Workspace,
): Promise<NodeJS.ProcessEnv> {
  const { env, askSecretly } = workspace;
  const file = configFileOf(stack, workspace);
  const verified = verifiedPassphrases.get(file);
  if (verified !== undefined) return { PULUMI_CONFIG_PASSPHRASE: verified };
  if (!hasPassphrase(stack, workspace) || isPassphraseExported(env) || askSecretly === undefined)
    return {};
  if (!passphrases.has(file))
    passphrases.set(file, askSecretly(`Passphrase of the stack ${stack}: `));
  return { PULUMI_CONFIG_PASSPHRASE: await passphrases.get(file)! };
}

/** Runs a subcommand of Pulumi on a stack. @throws UsageError if the CLI is missing */
export async function runPulumi(
  stack: string,
  args: readonly string[],
  workspace: Workspace,
  { input = "", withoutSecrets, attached, variables, isUpdate, onLine }: PulumiOptions = {},
): Promise<PulumiResult> {
  if (!hasPulumi(workspace.env))
    throw new UsageError(`pulumi is not installed; \`${command("preview")}\` downloads it`);
  const passphrase = withoutSecrets ? {} : await passphraseVariable(stack, workspace);
  const line = ["pulumi", ...args, "--stack", stack, ...(attached ? [] : ["--non-interactive"])];
  const [program, ...rest] = isUpdate ? ignoringHangUp(line) : line;
  const child = spawn(program!, rest, {
    cwd: workspace.project,
    env: { ...environmentOf(workspace.env), ...passphrase, ...variables },
    stdio: attached ? ["inherit", "inherit", "pipe"] : "pipe",
  });
  const stopWatching = isUpdate && watchCancellation(child);
  if (onLine) createInterface({ input: child.stdout! }).on("line", onLine);
  const texts = { stdout: "", stderr: "", output: "" };
  for (const name of ["stdout", "stderr"] as const)
    child[name]?.setEncoding("utf8").on("data", (text: string) => {
      texts[name] += text;
      texts.output += text;
    });
  // It may end without reading.
  child.stdin?.on("error", () => undefined).end(input);
  const code = await new Promise((resolve, reject) =>
    child.on("close", resolve).on("error", reject),
  );
  const isCancelled = stopWatching?.() ?? false;
  if (texts.stderr.includes("incorrect passphrase"))
    passphrases.delete(configFileOf(stack, workspace));
  return {
    succeeded: code === 0,
    stdout: texts.stdout,
    stderr: texts.stderr.trim(),
    output: texts.output.trim(),
    isCancelled,
  };
}

/** @returns its standard output @throws UsageError with Pulumi's message */
export async function pulumiOutput(...given: Parameters<typeof runPulumi>): Promise<string> {
  const { succeeded, stdout, stderr } = await runPulumi(...given);
  if (!succeeded) throw new UsageError(stderr);
  return stdout;
}

/**
 * A value of a stack's configuration, decrypted.
 * @param ifMissing makes the error from Pulumi's reason. A passphrase that is missing or wrong is
 * reported as it is.
 */
export async function readStackSecret(
  stack: string,
  key: string,
  workspace: Workspace,
  ifMissing: (reason: string) => string,
): Promise<string> {
  try {
    return (await pulumiOutput(stack, ["config", "get", key], workspace)).replace(/\n$/, "");
  } catch (error) {
    const reason = (error as Error).message.split("\n").at(-1)!;
    throw new Error(
      /passphrase/.test(reason) ? `${key} cannot be decrypted: ${reason}` : ifMissing(reason),
    );
  }
}
