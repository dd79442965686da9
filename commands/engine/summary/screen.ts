import { printable } from "../../table";

/** The messages that a preview or a run of this command has shown. */
export const shownMessages = new Set<string>();

/** Overwrites the last line of a terminal. An empty text removes it. */
export function showStatusLine(text: string): void {
  const { isTTY, columns } = process.stdout;
  if (isTTY) process.stdout.write(`\r\x1b[K${printable(text).slice(0, (columns || 80) - 1)}`);
}
