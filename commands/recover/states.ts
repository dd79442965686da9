import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { bucketConstants } from "../../components/data/backups/live/bucket";
import { backupConstants, isUsableState } from "../../components/data/backups/live/places";
import { parseArchives, TIMEOUT_SECONDS } from "../../components/data/recovery/archives";
import type { Script } from "../../provider/kind";
import { shellScripts } from "../../provider/shell-file";
import { renderVars } from "../../provider/ssh/script";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { inspect } from "../init/inspect";
import { prepare } from "../init/prepare";
import { machineScript } from "../init/script";
import { askForKeys, parseCopiedStates } from "../restore/copy";
import { chooseState, type ListedState, type SavedState } from "../restore/saved-state";
import { type CommandContext, onTerminal } from "../run";
import { withSession } from "../site";
import type { Source } from "./source";

const script = shellScripts(__dirname, "states.sh", { ...backupConstants, ...bucketConstants });

export interface RecoverArgs {
  readonly source: Source;
  /** Prefix of the backup's time. @default the newest */
  readonly at: string | undefined;
  readonly yes: boolean;
}

/** Runs a script, and returns its output. */
type Shell = (script: Script) => Promise<string>;

/** @returns undefined if the user does not agree to prepare the machine @throws UsageError */
export async function fetchState(
  { source, at, yes }: RecoverArgs,
  context: CommandContext,
): Promise<SavedState | undefined> {
  const { env, say } = context;
  const local: Shell = (script) => onTerminal(context, () => runLocally(script, env));
  if ("repository" in source) return newestIn([source.repository], at, local, context);
  if ("bucket" in source) {
    const vars = await askForKeys("this workstation", source.bucket, context);
    const states = parseCopiedStates(
      await local({ text: script("list_bucket_states"), vars }),
      (archive) => download(archive, "export_bucket_state", vars, local),
    );
    return chooseState({ states, backupPassphrase: vars.passphrase }, at, context);
  }
  const { machine, folder } = source;
  say(`Inspecting ${machine.address}.`);
  const access = await withSession(env, async (_, pool) => {
    const found = await inspect(machine, [], pool, context);
    const isPrepared = await prepare([found], yes, pool, context).finally(() => found.ssh.close());
    return isPrepared ? found.access : undefined;
  });
  if (access === undefined) return undefined;
  return withSession(env, async (session) => {
    const remote: Shell = async (script) =>
      (await session.run(access, script, { timeoutSeconds: TIMEOUT_SECONDS })).stdout;
    const names = rows(await remote({ text: script("repository_names"), vars: { folder } }));
    if (names.length === 0)
      throw new UsageError(
        `${machine.address} has no Borg repository in ${folder}; mount its disk, or name the folder of \`backups.to\``,
      );
    await remote({ text: machineScript("ensure_binary borg borgbackup") });
    return newestIn(
      names.map((name) => `${folder}/${name}`),
      at,
      remote,
      context,
    );
  });
}

/**
 * Any repository may have it, since another host saves the state while the usual one is offline.
 */
async function newestIn(
  repositories: readonly string[],
  at: string | undefined,
  shell: Shell,
  context: CommandContext,
): Promise<SavedState> {
  const { askSecretly, say } = context;
  if (askSecretly === undefined)
    throw new UsageError("the backups need their passphrase; run this in a terminal");
  const passphrase = await askSecretly("Passphrase of the backups: ");
  const [states, failures] = [new Array<ListedState>(), new Array<string>()];
  for (const repository of repositories) {
    say(`Reading ${repository}.`);
    try {
      const archives = parseArchives(
        await shell({ text: script("list_repository"), vars: { repository, passphrase } }),
      );
      states.push(
        ...archives
          .filter(({ name }) => isUsableState(name))
          .map(({ name, time }) => ({
            name,
            time: `${time} UTC`,
            place: repository,
            download: () => download(name, "export_state", { repository, passphrase }, shell),
          })),
      );
    } catch (error) {
      failures.push(`${repository} cannot be read: ${explain(error as Error)}`);
    }
  }
  if (states.length === 0)
    throw new UsageError(
      failures.join("\n") ||
        `There is no backup of the state in ${repositories.join(", ")}. On an external server, it is in the repository of the first host by name.`,
    );
  for (const failure of failures) say(`warning: ${failure}`);
  states.sort((a, b) => a.time.localeCompare(b.time));
  return chooseState({ states, backupPassphrase: passphrase }, at, context);
}

const download = (archive: string, step: string, vars: Script["vars"], shell: Shell) =>
  shell({ text: script(step), vars: { ...vars, archive } }).catch((error: Error) => {
    throw new UsageError(`${archive} cannot be read: ${explain(error)}`);
  });

const explain = ({ message }: Error) =>
  message.includes("is incorrect")
    ? "the passphrase is wrong; run this again with that of the backups, which is not the one of the stack"
    : message.trim();

/** The script is on stdin, so that no process list shows its variables. */
async function runLocally(script: Script, env: NodeJS.ProcessEnv): Promise<string> {
  const child = spawn("sh", { env });
  child.stdin.end(`{\n${renderVars(script)}${script.text}\n} </dev/null\n`);
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "exit"),
  ]);
  if (code !== 0) throw new UsageError(stderr.trim());
  return stdout;
}
