/** How a command learns what became of the backup at the end of its `pulumi up`. The backup then does not fail that run. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { CommandContext } from "../run";

/** Names the file for the report. */
export const reportVariable = "CROFT_BACKUP_REPORT";

export interface Report {
  /** False if the site has backups, and the state is not in them. */
  readonly isBackedUp: boolean;
  /** For the user. */
  readonly lines: readonly string[];
}

/** @param update runs Pulumi with the context that it is given @returns its result, and the report of its last run */
export async function withReport<Result>(
  context: CommandContext,
  update: (context: CommandContext) => Promise<Result>,
): Promise<[Result, Report]> {
  const folder = mkdtempSync(join(tmpdir(), "croft-report-"));
  const file = join(folder, "report.json");
  try {
    const result = await update({ ...context, env: { ...context.env, [reportVariable]: file } });
    // A run that ends before its program has declared the site changes nothing.
    if (!existsSync(file)) return [result, { isBackedUp: true, lines: [] }];
    return [result, JSON.parse(readFileSync(file, "utf8")) as Report];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
