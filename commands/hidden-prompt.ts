import { createInterface, type Interface } from "node:readline/promises";

/** Lets Ctrl-C end the process. readline would only stop reading, while open connections keep the process alive. */
export function interruptible(lines: Interface): Interface {
  return lines.on("SIGINT", () => {
    lines.close();
    process.kill(process.pid, "SIGINT");
  });
}

/** Asks on the terminal, without showing what is typed. */
export async function askHidden(question: string): Promise<string> {
  // Turns the terminal's echo off, and has no output for its own.
  const hidden = interruptible(createInterface({ input: process.stdin, terminal: true }));
  // The standard output may be redirected to a file.
  process.stderr.write(question);
  try {
    return await hidden.question("");
  } finally {
    hidden.close();
    process.stderr.write("\n");
  }
}
