import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import type { ClientChannel } from "ssh2";
import type { Host } from "#inventory/site";
import { accessOf } from "#provider/access";
import { quote, shellScripts } from "#provider/shell-file";
import type { Pool } from "#provider/ssh/pool";
import { rows } from "#provider/text";
import { counted, size } from "../../common/units";
import { folderConstants } from "../volumes/live/folders";
import { confining } from "../lifecycle/confine";
import type { DataContext } from "../lifecycle/context";
import { stalledCode, watched } from "../lifecycle/watchdog";

/** The functions of rsync.sh. */
export const rsyncScript = shellScripts(__dirname, "rsync.sh", folderConstants);

/** Stdin carries the files, so the script and its paths are on the command line. */
export function commandLine(text: string, vars: Readonly<Record<string, string>>): string {
  const values = Object.entries(vars).map(([name, value]) => `${name}=${quote(value)}\n`);
  return `env LC_ALL=C sh -c ${quote(values.join("") + text)}`;
}

/** A running `send_files`. */
export interface Sender {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Ends it if it still runs. @returns its stderr */
  stop(): Promise<string>;
}

/** One end of a copy. */
interface Folder {
  readonly folder: string;
  /**
   * The folders of its host that applications can write to, which may include this one. No link in
   * them is followed.
   */
  readonly writable: readonly string[];
}

export interface HostFolder extends Folder {
  readonly host: Host;
}

/** Shell text that runs the command after it on these folders of one host. */
export const confiningTo = (...folders: readonly Folder[]) =>
  confining({
    paths: folders.map(({ folder }) => `${folder}/`),
    writable: folders.flatMap(({ writable }) => writable),
  });

export interface Route {
  /**
   * A folder of the receiving host, or what starts the sender on another machine with rsync's
   * flags.
   */
  readonly from: Folder | ((flags: string) => Sender | Promise<Sender>);
  /** With `claim`, the folder is the `data` of a volume with a size. */
  readonly to: HostFolder & { readonly claim?: string };
  /** Files of this name are neither copied nor deleted. @default absent: none */
  readonly excluded?: string;
  readonly pool: Pool;
}

/**
 * rsync's exit code when files vanish during the copy, as they do while the application is still
 * running.
 */
const VANISHED = 24;

const PROGRESS_MILLISECONDS = 5000;

/** Runs a command line as root. `code` is null unless it has exited by itself. */
async function start(pool: Pool, host: Host, line: string) {
  const client = await pool.connect(accessOf(host), true);
  const exit = { code: null as number | null };
  const channel = await new Promise<ClientChannel>((resolve, reject) =>
    client.exec(host.user === "root" ? line : `sudo -n ${line}`, (error, opened) =>
      error ? reject(error) : resolve(opened.on("exit", (its: number | null) => (exit.code = its))),
    ),
  );
  channel.on("error", () => undefined);
  return { channel, exit };
}

/** From one of the site's hosts to the same or another. */
export function routeBetween(from: HostFolder, to: Route["to"], pool: Pool): Route {
  const send = async (flags: string): Promise<Sender> => {
    const line = commandLine(rsyncScript("send_files"), { folder: from.folder, flags });
    const { channel } = await start(pool, from.host, confiningTo(from) + line);
    let stderr = "";
    channel.stderr.on("data", (data: Buffer) => (stderr = (stderr + String(data)).slice(-2000)));
    const stop = () => (channel.resume().close(), Promise.resolve(stderr));
    return { stdin: channel, stdout: channel, stop };
  };
  return { from: from.host.name === to.host.name ? from : send, to, pool };
}

/**
 * Runs rsync on the receiving host. The workstation relays between it and the sender, so neither
 * machine needs a key or a route to the other.
 * @param take receives each line that rsync prints, and returns whether it recognises it; other
 * lines go into the error
 * @returns whether no file has vanished meanwhile
 */
export async function rsync(
  { from, to, excluded = "", pool }: Route,
  step: "list_changes" | "copy_changes",
  take: (line: string) => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  const { host, folder, claim = "" } = to;
  const local = typeof from === "function" ? [] : [from];
  const line = commandLine(rsyncScript(step), {
    folder,
    claim,
    excluded,
    source: local[0]?.folder ?? "",
  });
  signal.throwIfAborted();
  const text = watched(`the copy to ${folder}`, `exec ${confiningTo(to, ...local)}${line}`);
  const { channel, exit } = await start(pool, host, commandLine(text, {}));
  const close = () => void channel.close();
  signal.addEventListener("abort", close);
  // A process that cannot be killed keeps the channel open. The watchdog's message may arrive after
  // the exit code.
  channel.on("exit", (code) => code === stalledCode && setTimeout(close, 2000));
  // The relay on the host keeps the channel open until its stdin is closed.
  channel.on("exit", () => channel.end());

  const stderr: string[] = [];
  let sending: Promise<Sender | undefined> | undefined;
  let head = "";
  channel.on("data", function begin(data: Buffer) {
    head += data.toString("latin1");
    const [asked, flags = ""] = /^[^]*?rsync --server --sender (-[\w.]+) .*\n/.exec(head) ?? [];
    if (asked === undefined || typeof from !== "function") return;
    channel.off("data", begin).pause();
    const connect = (sender: Sender) => {
      sender.stdin.write(head.slice(asked.length), "latin1");
      sender.stdout.pipe(channel).pipe(sender.stdin);
      // A channel closes only when it has been read to its end.
      sender.stdin.on("close", () => channel.resume());
      return sender;
    };
    sending = Promise.resolve(from(flags)).then(connect, ({ message }: Error) => {
      stderr.push(message);
      channel.resume().end();
      return undefined;
    });
  });

  const closed = new Promise((resolve) => channel.on("close", resolve));
  for await (const row of createInterface({ input: channel.stderr })) {
    // A progress line has no newline, so an error may follow on the same line.
    const rest = take(row) ? /rsync(?: error)?: .*/.exec(row)?.[0] : row;
    if (rest && stderr.length < 6) stderr.push(rest);
  }
  const stopped = (await sending)?.stop();
  channel.resume();
  await closed;
  const ofSender = await stopped;
  signal.removeEventListener("abort", close);
  signal.throwIfAborted();
  if (exit.code === 0 || exit.code === VANISHED) return exit.code === 0;
  const why = [...stderr, ...rows(ofSender)].join("\n") || "the connection was lost";
  throw new Error(`copying to ${host.name}: ${why}`);
}

/** Makes the destination a mirror of the source, and shows the progress under the volume's name. */
export async function mirror(
  route: Route,
  { say, session }: Omit<DataContext, "site">,
  name = route.to.claim ?? route.to.folder,
) {
  let [bytes, files] = [0, 0];
  const began = performance.now();
  const show = () => {
    const rate = (1000 * bytes) / (performance.now() - began);
    say(`  ${name}: ${counted(files, "file")}, ${size(bytes)}, ${size(rate)}/s`);
  };
  // By the clock, since rsync prints nothing while it compares a large tree.
  const timer = setInterval(show, PROGRESS_MILLISECONDS);
  const complete = await rsync(
    route,
    "copy_changes",
    (line) => {
      const [, done, count] = /^ *(\d+) +\d+% (?:.*xfr#(\d+))?/.exec(line) ?? [];
      if (done === undefined) return false;
      [bytes, files] = [Number(done), Number(count ?? files)];
      return true;
    },
    session.signal,
  ).finally(() => clearInterval(timer));
  show();
  return { bytes, files, complete };
}
