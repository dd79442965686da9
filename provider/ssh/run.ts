import type { HostAccess } from "../access";
import type { Answer, RunOptions, Script } from "../kind";
import { answerOf } from "./answer";
import { changeCommand, NOTHING_TO_FOLLOW, type Work } from "./boot";
import { RemoteError, UnreachableError } from "./errors";
import type { Reply } from "./exchange";
import { mask, secretPieces } from "./mask";
import type { Pool } from "./pool";
import { renderRun } from "./script";
import { SILENT_SECONDS } from "./unit";

const TIMEOUT_SECONDS = 300;
const STDERR_LINES = 12;
const CANCEL_MILLISECONDS = 5_000;

const LOST = "the connection was lost and did not come back";
const ALONE = `the host stops the work ${SILENT_SECONDS} s after it last heard from us`;
const LEFT = `cancelled while the connection was lost: ${ALONE}`;

export interface RunContext {
  readonly signal: AbortSignal;
  progress(text: string): void;
}

/**
 * Runs a script that changes a host and waits for its end, even if the connection is lost: if the
 * host runs the script as a unit, the unit is followed again, and the result is what the host has
 * recorded.
 * @throws UnreachableError if it did not start; RemoteError if it failed, timed out or was
 * cancelled
 */
export async function run(
  pool: Pool,
  access: HostAccess,
  script: Script,
  options: RunOptions,
  context: RunContext,
): Promise<Answer> {
  const timeoutSeconds = options.timeoutSeconds ?? TIMEOUT_SECONDS;
  const work: Work = {
    id: pool.nextWork(),
    script: renderRun(script),
    data: Buffer.from(options.stdin ?? ""),
    timeoutSeconds,
  };
  const reply = await follow(pool, access, work, context);
  const pieces = secretPieces(script.vars, options.plainStdin === true ? "" : options.stdin);
  const answer = reply.files && answerOf(reply.files, 0);
  const output = reply.files?.get("0.err")?.toString() || reply.stderr;
  if (answer === undefined) {
    const message = ending(reply, timeoutSeconds, lastLines(output));
    throw new RemoteError(access.host, -1, mask(message, pieces));
  }
  if (answer.code !== 0) {
    const why = lastLines(output) || lastLines(answer.stdout) || "no output";
    throw new RemoteError(
      access.host,
      answer.code,
      mask(`exit code ${answer.code}: ${why}`, pieces),
    );
  }
  return { ...answer, stderr: output };
}

/** Starts the work and follows it until it has a result or the host stays unreachable. */
async function follow(
  pool: Pool,
  access: HostAccess,
  work: Work,
  context: RunContext,
): Promise<Reply> {
  const { signal } = context;
  let begun = false;
  for (;;) {
    if (signal.aborted) {
      const left = begun ? LEFT : "cancelled before it started";
      throw new RemoteError(access.host, -1, left);
    }
    const asked = pool.exchange(access, {
      remoteCommand: changeCommand(work, begun ? "again" : "new"),
      signal,
      onProgress: (text) => context.progress(text),
      scripts: 1,
      waitForHost: true,
    });
    const reply = await (begun ? unlessAborted(asked, signal) : asked).catch((error: unknown) => {
      if (!begun || !(error instanceof UnreachableError)) throw error;
      const [failure] = error.failures;
      throw new RemoteError(access.host, -1, `${LOST} (${failure?.reason ?? "unknown"}): ${ALONE}`);
    });
    if (reply?.ended !== "connection lost") {
      if (reply !== undefined) return reply;
    } else if (!begun) {
      begun = true;
      context.progress("connection lost: reconnecting");
    }
  }
}

/**
 * The result, or undefined some time after an abort: a host that is still reachable has answered by
 * then.
 */
function unlessAborted<T>(result: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const stop = () => setTimeout(() => resolve(undefined), CANCEL_MILLISECONDS).unref();
    signal.addEventListener("abort", stop, { once: true });
    result.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}

function ending(reply: Reply, timeoutSeconds: number, output: string): string {
  const tail = output === "" ? "" : `; last output: ${output}`;
  const ended = reply.files?.get("why")?.toString().trim() ?? reply.ended;
  switch (ended) {
    case "timeout":
      return `timed out after ${timeoutSeconds} s${tail}`;
    case "cancelled":
      return "cancelled, and stopped on the host";
    case "abandoned":
      return `stopped by the host, which had not heard from us for ${SILENT_SECONDS} s${tail}`;
    case "superseded":
      return `stopped by another run, which considered this one dead${tail}`;
    case "oom-kill":
      return `killed by the kernel: the host was out of memory${tail}`;
    default:
      if (typeof ended === "object" && ended.code === NOTHING_TO_FOLLOW) {
        return "the connection was lost, which also stops the work there";
      }
      return `the script did not finish (${describe(ended)})${tail}`;
  }
}

function describe(ended: string | { readonly code: number } | undefined): string {
  return typeof ended === "object" ? `exit code ${ended.code}` : (ended ?? "unknown");
}

function lastLines(text: string): string {
  return text.trim().split("\n").slice(-STDERR_LINES).join("\n");
}
