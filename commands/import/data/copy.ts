import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { ClientChannel } from "ssh2";
import { accessOf } from "../../../provider/access";
import { quote, shellScripts } from "../../../provider/shell-file";
import type { Pool } from "../../../provider/ssh/pool";
import { rows } from "../../../provider/text";
import { UsageError } from "../../command-line";
import type { Place } from "../../release-volumes";
import type { Source } from "./plan";

/** The functions of data.sh. */
export const dataScript = shellScripts(__dirname, "data.sh");

/** Source and destination of a copy. */
export interface Route {
  readonly source: Source;
  readonly place: Place;
  /** Both are on one machine, so no data passes through the workstation. */
  readonly local: boolean;
  readonly pool: Pool;
  /** Environment for the user's own `ssh`. */
  readonly env: NodeJS.ProcessEnv;
}

/** Stdin carries the files, so the script and its paths are on the command line. */
function commandLine(step: string, vars: Readonly<Record<string, string>>): string {
  const values = Object.entries(vars).map(([name, value]) => `${name}=${quote(value)}\n`);
  return `env LC_ALL=C sh -c ${quote(values.join("") + dataScript(step))}`;
}

const AS_ROOT_IF_ALLOWED = `sh -c '[ "$(id -u)" = 0 ] || ! sudo -n true </dev/null 2>/dev/null || exec sudo -n "$@"; exec "$@"' sh`;
const SSH_FAILED = 255;
/** rsync's exit code when files vanish during the copy, as they do while the application is still running. */
const VANISHED = 24;

function onSource({ host, folder }: Source, env: NodeJS.ProcessEnv, step: string, flags = "") {
  // This command owns the terminal, and would echo a password as it is typed.
  const options = ["-T", "-o", "BatchMode=yes", "-o", "ServerAliveInterval=15"];
  const line = `${AS_ROOT_IF_ALLOWED} ${commandLine(step, { folder, flags })}`;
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
  const { child, exited } = onSource(source, env, "inspect_source");
  child.stdin.end();
  const [stdout, { code, stderr }] = await Promise.all([text(child.stdout), exited]);
  const { host } = source;
  if (code === SSH_FAILED)
    throw new UsageError(`${stderr}\n\`ssh ${host}\` must log in without prompting; try it first`);
  if (code !== 0) throw new UsageError(`${host}: ${stderr}`);
  const [identity = "", kibibytes] = rows(stdout).slice(-2);
  return { identity, bytes: Number(kibibytes) * 1024 };
}

/**
 * Runs rsync on the volume's host. The workstation relays between it and rsync on the old machine, so neither machine needs
 * a key or a route to the other.
 * @param take receives each line that rsync prints, and returns whether it recognises it; other lines go into the error
 */
export async function rsync(
  { source, place, local, pool, env }: Route,
  step: "list_changes" | "copy_changes",
  take: (line: string) => boolean,
): Promise<void> {
  const { host, folder, claim = "" } = place;
  const client = await pool.connect(accessOf(host), true);
  const line = commandLine(step, { folder, claim, source: local ? source.folder : "" });
  let code: number | null = null;
  const channel = await new Promise<ClientChannel>((resolve, reject) =>
    client.exec(host.user === "root" ? line : `sudo -n ${line}`, (error, opened) =>
      error ? reject(error) : resolve(opened.on("exit", (its: number | null) => (code = its))),
    ),
  );
  channel.on("error", () => undefined);
  // The relay on the host keeps the channel open until its stdin is closed.
  channel.on("exit", () => channel.end());

  let sender: ReturnType<typeof onSource> | undefined;
  let head = "";
  channel.on("data", function begin(data: Buffer) {
    head += data.toString("latin1");
    const [asked, flags] = /^[^]*?rsync --server --sender (-[\w.]+) .*\n/.exec(head) ?? [];
    if (asked === undefined) return;
    channel.off("data", begin);
    sender = onSource(source, env, "send_files", flags);
    const { stdin, stdout } = sender.child;
    stdin.write(head.slice(asked.length), "latin1");
    stdout.pipe(channel).pipe(stdin);
    // A channel closes only when it has been read to its end.
    stdin.on("close", () => channel.resume());
  });

  const closed = new Promise((resolve) => channel.on("close", resolve));
  const stderr: string[] = [];
  for await (const row of createInterface({ input: channel.stderr })) {
    // A progress line has no newline, so an error may follow on the same line.
    const rest = take(row) ? /rsync(?: error)?: .*/.exec(row)?.[0] : row;
    if (rest && stderr.length < 6) stderr.push(rest);
  }
  sender?.child.kill();
  sender?.child.stdout.destroy();
  await closed;
  const old = await sender?.exited;
  if (code === 0 || code === VANISHED) return;
  const why = [...stderr, ...rows(old?.stderr)].join("\n") || "the connection was lost";
  throw new Error(`copying to ${host.name}: ${why}`);
}
