/**
 * How a command learns what became of the backup at the end of its `pulumi up`. The backup then
 * does not fail that run.
 */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { CommandContext } from "../run";

/**
 * Names the socket for the report. A file would not show that the backup of a failed run is still
 * under way.
 */
export const reportVariable = "CROFT_BACKUP_REPORT";

export interface Report {
  /** False if the site has backups, and the state is not in them. */
  readonly isBackedUp: boolean;
  /** For the user. */
  readonly lines: readonly string[];
}

/**
 * @param update runs Pulumi with the context that it is given
 * @returns its result, and the report of its last run
 */
export async function withReport<Result>(
  context: CommandContext,
  update: (context: CommandContext) => Promise<Result>,
): Promise<[Result, Report]> {
  const folder = mkdtempSync(join(tmpdir(), "croft-"));
  const address = join(folder, "report");
  const reports: Promise<string>[] = [];
  const server = createServer((socket) => reports.push(text(socket).catch(() => "")));
  try {
    await once(server.listen(address), "listening");
    const result = await update({ ...context, env: { ...context.env, [reportVariable]: address } });
    return [result, parseReport((await Promise.all(reports)).at(-1))];
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
}

function parseReport(report: string | undefined): Report {
  // A run that ends before its program has declared the site changes nothing.
  if (report === undefined) return { isBackedUp: true, lines: [] };
  if (report === "")
    return { isBackedUp: false, lines: ["The state of this run is not backed up."] };
  return JSON.parse(report) as Report;
}
