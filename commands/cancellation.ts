/**
 * Lets an update of Pulumi save its state and free its lock, whether the user presses Ctrl-C or the
 * terminal goes away.
 */
import type { ChildProcess } from "node:child_process";

/**
 * Pulumi would die of SIGHUP at once. A Go program keeps ignoring it if its parent did.
 * @see https://pkg.go.dev/os/signal
 */
export const ignoringHangUp = (line: readonly string[]): string[] => [
  ...["/bin/sh", "-c", 'trap "" HUP; exec "$@"', "sh"],
  ...line,
];

const ignore = () => undefined;

/**
 * Keeps this process alive while Pulumi cancels.
 * @returns what ends that, and tells whether Pulumi was cancelled
 */
export function watchCancellation(pulumi: ChildProcess): () => boolean {
  let isCancelled = false;
  // The terminal sends it to Pulumi too.
  const onInterrupt = () => (isCancelled = true);
  const onHangUp = () => {
    // At a second SIGINT, Pulumi would end without saving. The shell and the kernel each send a
    // SIGHUP.
    if (!isCancelled) pulumi.kill("SIGINT");
    isCancelled = true;
  };
  process.on("SIGINT", onInterrupt).on("SIGHUP", onHangUp);
  // Writing to a terminal that is gone fails, perhaps before the signal arrives.
  for (const stream of [process.stdin, process.stdout, process.stderr])
    stream.off("error", ignore).on("error", ignore);
  return () => {
    process.off("SIGINT", onInterrupt).off("SIGHUP", onHangUp);
    return isCancelled;
  };
}
