/**
 * The entry point that the command plugin starts on the workstation. The plugin cancels a command
 * with SIGKILL, which a host cannot tell from a lost connection, so its script would keep running.
 * The work is therefore done by a child, which outlives this process and stops the script. The
 * plugin waits for that, because the child holds its output pipes.
 */
import { fork } from "node:child_process";

fork(require.resolve("./worker"), process.argv.slice(2)).once("exit", (code, signal) => {
  if (signal !== null) process.stderr.write(`the script's SSH client was killed by ${signal}\n`);
  process.exitCode = code ?? 1;
});
