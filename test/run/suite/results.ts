import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

export interface Result {
  readonly passed: boolean;
  /** For the table: "8 tests", or the title of the test that has failed. */
  readonly detail: string;
  readonly seconds: number;
  /** With a "+" if there were uncommitted changes. */
  readonly commit: string;
}

/** By the file's name. */
export type Results = Readonly<Record<string, Result>>;

export function readResults(path: string): Results {
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Results) : {};
}

export function writeResults(path: string, results: Results): void {
  writeFileSync(`${path}.new`, `${JSON.stringify(results, undefined, 2)}\n`);
  renameSync(`${path}.new`, path);
}

/** What is used of vitest's JSON report. */
export interface VitestReport {
  readonly success: boolean;
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly title: string; readonly status: string }[];
  }[];
}

/** A file that has run no test has not passed. */
export function verdictOf(report: VitestReport): Pick<Result, "passed" | "detail"> {
  const tests = report.testResults.flatMap(({ assertionResults }) => assertionResults);
  const failed = tests.find(({ status }) => status === "failed");
  if (failed !== undefined) return { passed: false, detail: failed.title };
  if (!report.success) return { passed: false, detail: "its set-up or clean-up" };
  const count = tests.filter(({ status }) => status === "passed").length;
  const skipped = tests.length > count ? `, ${tests.length - count} skipped` : "";
  return { passed: count > 0, detail: `${count} ${count === 1 ? "test" : "tests"}${skipped}` };
}

export function renderTable(files: readonly string[], results: Results): string {
  const rows = [
    ["FILE", "RESULT", "MINUTES", "COMMIT", ""],
    ...files.map((file) => {
      const result = results[file];
      if (result === undefined) return [file, "not run"];
      const { passed, seconds, commit, detail } = result;
      return [file, passed ? "passed" : "FAILED", (seconds / 60).toFixed(1), commit, detail];
    }),
  ];
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lines = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(width(column)))
      .join("  ")
      .trimEnd(),
  );
  const count = (passed?: boolean) => files.filter((it) => results[it]?.passed === passed).length;
  const sum = `${count(true)} passed, ${count(false)} failed, ${count()} not run`;
  return [...lines, "", sum].join("\n");
}
