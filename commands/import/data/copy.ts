import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { commandLine, rsyncScript, type Sender } from "#components/data/recovery/rsync";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { UsageError } from "../../command-line";
import type { Source } from "./plan";

/** The functions of data.sh. */
export const dataScript = shellScripts(__dirname, "data.sh");

const AS_ROOT_IF_ALLOWED = `sh -c '[ "$(id -u)" = 0 ] || ! sudo -n true </dev/null 2>/dev/null || exec sudo -n "$@"; exec "$@"' sh`;
const SSH_FAILED = 255;

function onSource({ host, folder }: Source, env: NodeJS.ProcessEnv, script: string, flags = "") {
  // This command owns the terminal, and would echo a password as it is typed.
  const options = ["-T", "-o", "BatchMode=yes", "-o", "ServerAliveInterval=15"];
  const line = `${AS_ROOT_IF_ALLOWED} ${commandLine(script, { folder, flags })}`;
  const child = spawn("ssh", [...options, "--", host, line], { env });
  let stderr = "";
  child.stderr.on("data", (data: Buffer) => (stderr = (stderr + String(data)).slice(-2000)));
  child.on("error", ({ message }) => (stderr = `${message}; install OpenSSH's client`));
  child.stdin.on("error", () => undefined);
  const exited = new Promise<{ code: number | null; stderr: string }>((resolve) =>
    child.on("close", (code) => resolve({ code, stderr: stderr.trim() })),
  );
  return { child, exited };
}

/** @throws UsageError if the folder cannot be copied */
export async function inspectSource(source: Source, env: NodeJS.ProcessEnv) {
  const { child, exited } = onSource(source, env, dataScript("inspect_source"));
  child.stdin.end();
  const [stdout, { code, stderr }] = await Promise.all([text(child.stdout), exited]);
  const { host } = source;
  if (code === SSH_FAILED)
    throw new UsageError(`${stderr}\n\`ssh ${host}\` must log in without prompting; try it first`);
  if (code !== 0) throw new UsageError(`${host}: ${stderr}`);
  const [identity = "", kibibytes] = rows(stdout).slice(-2);
  return { identity, bytes: Number(kibibytes) * 1024 };
}

/** Starts rsync's sender on the old machine. @param env for the user's own `ssh` */
export function sendFrom(source: Source, env: NodeJS.ProcessEnv, flags: string): Sender {
  const { child, exited } = onSource(source, env, rsyncScript("send_files"), flags);
  const stop = async () => {
    child.kill();
    child.stdout.destroy();
    return (await exited).stderr;
  };
  return { stdin: child.stdin, stdout: child.stdout, stop };
}
