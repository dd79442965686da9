import { once } from "node:events";
import type { ClientChannel } from "ssh2";
import type { HostAccess } from "../../provider/access";
import { STREAM_BEGINS, streamCommand } from "../../provider/ssh/boot";
import type { Pool } from "../../provider/ssh/pool";

/**
 * A terminal changes bytes and merges the two outputs, so there is none if anything is redirected.
 */
export const hasTerminal = () =>
  process.stdin.isTTY && process.stdout.isTTY && process.stderr.isTTY;

/** As a shell reports SIGPIPE. */
const brokenPipe = 141;

/**
 * Runs a script as root on a host, with the standard streams of this process.
 * @returns its exit code @throws Error if it has none, since its output may then be incomplete
 */
export async function attach(pool: Pool, access: HostAccess, script: string): Promise<number> {
  const { stdin, stdout, stderr, env } = process;
  const client = await pool.connect(access, false);
  const { command, input } = streamCommand(script);
  const pty = hasTerminal() && {
    term: env["TERM"] ?? "xterm",
    rows: stdout.rows,
    cols: stdout.columns,
  };
  const channel = await new Promise<ClientChannel>((resolve, reject) =>
    client.exec(command(access.user), { ...(pty && { pty }) }, (error, opened) =>
      error ? reject(error) : resolve(opened),
    ),
  );
  let greeting = "";
  const awaitBeginning = (data: Buffer) => {
    greeting += String(data);
    if (!greeting.endsWith(STREAM_BEGINS)) return;
    greeting = "";
    channel.off("data", awaitBeginning).write(input);
    if (pty) stdin.setRawMode(true);
    stdin.pipe(channel).pipe(stdout);
  };
  channel.on("data", awaitBeginning).stderr.pipe(stderr);
  stdout.on("resize", () => pty && channel.setWindow(stdout.rows, stdout.columns, 0, 0));
  try {
    const [end] = (await Promise.race([
      once(channel, "close"),
      new Promise((resolve) => stdout.on("error", (error) => resolve([error]))),
    ])) as unknown[];
    stderr.write(greeting);
    if (typeof end === "number") return end;
    if ((end as NodeJS.ErrnoException | undefined)?.code === "EPIPE") return brokenPipe;
    const cause =
      end instanceof Error ? end.message : `the connection to ${access.host} has ended early`;
    throw new Error(`${cause}, so the command may not have finished; run it again`);
  } finally {
    if (pty) stdin.setRawMode(false);
    stdin.destroy();
  }
}
