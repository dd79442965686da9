import type { Client, ClientChannel } from "ssh2";
import { FrameReader } from "./frame-reader";
import type { RemoteCommand } from "./boot";
import { HEARTBEAT_MILLISECONDS } from "./unit";

export interface Exchange {
  readonly remoteCommand: RemoteCommand;
  readonly user: string;
  readonly signal?: AbortSignal | undefined;
  /** Only for changes, which also get a regular heartbeat. */
  readonly onProgress?: (text: string) => void;
}

export interface Reply {
  /** Files that the script left, by name; undefined if it ended before it could send them. */
  readonly files: Map<string, Buffer> | undefined;
  /**
   * The last part of the channel's own stderr; if the host ran something other than our command,
   * the output of that.
   */
  readonly stderr: string;
  /** Why there are no files. */
  readonly ended?: Ending;
}

export type Ending = "timeout" | "cancelled" | "connection lost" | { readonly code: number };

const STDERR_CHARACTERS = 16_384;
/** How long to wait for the rest of a failed script's stderr. */
const STDERR_MILLISECONDS = 2_000;
/** Exit codes of `timeout`: it sent TERM, or KILL after that. */
const TIMED_OUT = new Set([124, 137]);

/** One round trip: sends a command and waits for its files. */
export function exchange(client: Client, request: Exchange): Promise<Reply> {
  return new Promise((resolve, reject) => {
    client.exec(request.remoteCommand.command(request.user), (error, channel) => {
      if (error) {
        reject(error);
      } else {
        converse(channel, request).then(resolve, reject);
      }
    });
  });
}

function converse(channel: ClientChannel, request: Exchange): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const reader = new FrameReader((text) => request.onProgress?.(text));
    let stderr = "";
    let exit: number | undefined;
    let signalled = false;
    let cancelled = false;
    const cancel = (): void => {
      cancelled = true;
      channel.write("cancel\n");
    };
    // Nothing has been handed over yet, so closing the channel is enough.
    if (request.signal?.aborted === true) {
      channel.close();
      resolve({ files: undefined, stderr, ended: "cancelled" });
      return;
    }
    request.signal?.addEventListener("abort", cancel, { once: true });
    const heartbeat =
      request.onProgress && setInterval(() => channel.write("here\n"), HEARTBEAT_MILLISECONDS);
    const settle = (reply: Reply): void => {
      clearInterval(heartbeat);
      request.signal?.removeEventListener("abort", cancel);
      resolve(reply);
    };

    channel.stderr.on("data", (data: Buffer) => {
      stderr = (stderr + data.toString("utf8")).slice(-STDERR_CHARACTERS);
    });
    channel.on("exit", (code: number | null, name?: string) => {
      exit = code ?? undefined;
      signalled = name !== undefined;
    });
    channel.on("data", (data: Buffer) => {
      try {
        reader.push(data);
      } catch (error) {
        clearInterval(heartbeat);
        channel.close();
        reject(error as Error);
        return;
      }
      if (reader.complete) {
        channel.end("done\n");
        const files = reader.files();
        // A unit's answer includes its stderr, and a script that succeeded needs none.
        const hasAll = files.has("why") || files.get("0.code")?.toString().trim() === "0";
        if (request.onProgress === undefined || hasAll) {
          settle({ files, stderr });
        } else {
          // A failed script's stderr travels separately and may arrive after the answer.
          const finish = (): void => settle({ files, stderr });
          setTimeout(finish, STDERR_MILLISECONDS).unref();
          channel.once("close", finish);
        }
      }
    });
    channel.on("close", () => {
      if (reader.complete) {
        return;
      }
      const ended = endingOf(exit, signalled, cancelled);
      const output = typeof ended === "object" ? stderr || reader.lastIgnoredLine : stderr;
      settle({ files: undefined, stderr: output, ended });
    });
    channel.on("error", () => undefined);
    channel.write(request.remoteCommand.input);
  });
}

function endingOf(exit: number | undefined, signalled: boolean, cancelled: boolean): Ending {
  if (exit === undefined && !signalled) return "connection lost";
  if (cancelled) return "cancelled";
  return exit === undefined || TIMED_OUT.has(exit) ? "timeout" : { code: exit };
}
