import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

/**
 * What a file's time is divided into: the lab's commands, which create its site, `pulumi up`,
 * previews, and `npx croft`.
 */
const activities = ["lab", "up", "preview", "croft"] as const;
export type Activity = (typeof activities)[number];

/** Seconds by activity. @param timings lines that begin with "ACTIVITY<tab>SECONDS" */
export function spentOf(timings: string): Record<Activity, number> {
  const rows = timings.split("\n").map((line) => line.split("\t"));
  const sumOf = (wanted: Activity) =>
    rows.reduce((sum, [activity, seconds]) => sum + (activity === wanted ? Number(seconds) : 0), 0);
  return Object.fromEntries(
    activities.map((activity) => [activity, Math.round(sumOf(activity))]),
  ) as Record<Activity, number>;
}

export interface Result {
  readonly passed: boolean;
  /** For the table: "8 tests", or the title of the test that has failed. */
  readonly detail: string;
  readonly seconds: number;
  readonly spent?: Readonly<Record<Activity, number>>;
  /** With a "+" if there were uncommitted changes. */
  readonly commit: string;
  /** Of all that the file depends on; see fingerprint.ts. */
  readonly fingerprint: string;
  /** Whether it ran in the gate, which leaves out some tests. */
  readonly gate?: boolean;
  /** The commit, if the whole file has run and all that it depends on was committed. */
  readonly proves?: string;
  /** Of a sampled file. */
  readonly seed?: number;
}

/** What a run records with each result. */
export interface Run {
  readonly commit: string;
  readonly gate: boolean;
  /** By the file's name. */
  readonly fingerprints: Readonly<Record<string, string>>;
  /** The names of the files that run whole, on what the commit has. */
  readonly proving: readonly string[];
}

/**
 * The results that count for a run: those of files for which nothing has changed. The suite takes
 * only those of whole files.
 */
export const validResults = (
  results: Results,
  { gate, fingerprints }: Pick<Run, "gate" | "fingerprints">,
): Results =>
  Object.fromEntries(
    Object.entries(results).filter(
      ([name, result]) => result.fingerprint === fingerprints[name] && (gate || !result.gate),
    ),
  );

/** By the file's name. */
export type Results = Readonly<Record<string, Result>>;

export function readResults(path: string): Results {
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Results) : {};
}

/** An interruption leaves the former content. */
export function writeJson(path: string, content: object): void {
  writeFileSync(`${path}.new`, `${JSON.stringify(content, undefined, 2)}\n`);
  renameSync(`${path}.new`, path);
}

/** What is used of vitest's JSON report. */
export interface VitestReport {
  readonly success: boolean;
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly title: string; readonly status: string }[];
  }[];
}

/**
 * A file has not passed if it has run no test, or if the machine lacks one of its prerequisites.
 */
export function verdictOf(report: VitestReport): Pick<Result, "passed" | "detail"> {
  const tests = report.testResults.flatMap(({ assertionResults }) => assertionResults);
  const failed = tests.find(({ status }) => status === "failed");
  if (failed !== undefined) return { passed: false, detail: failed.title };
  if (!report.success) return { passed: false, detail: "its set-up or clean-up" };
  const unmet = tests.find(({ title }) => title.startsWith("needs: "));
  if (unmet !== undefined) return { passed: false, detail: unmet.title };
  const count = tests.filter(({ status }) => status === "passed").length;
  const skipped = tests.length > count ? `, ${tests.length - count} skipped` : "";
  return { passed: count > 0, detail: `${count} ${count === 1 ? "test" : "tests"}${skipped}` };
}

export function renderTable(files: readonly string[], results: Results): string {
  const rows = [
    [
      "FILE",
      "RESULT",
      "MINUTES",
      ...activities.map((activity) => activity.toUpperCase()),
      "COMMIT",
      "",
    ],
    ...files.map((file) => {
      const result = results[file];
      if (result === undefined) return [file, "not run"];
      const { passed, seconds, spent, commit, seed } = result;
      const detail = seed === undefined ? result.detail : `${result.detail}; seed ${seed}`;
      const minutes = [seconds, ...activities.map((activity) => spent?.[activity] ?? 0)].map(
        (seconds) => (seconds / 60).toFixed(1),
      );
      return [file, passed ? "passed" : "FAILED", ...minutes, commit, detail];
    }),
  ];
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lines = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(width(column)))
      .join("  ")
      .trimEnd(),
  );
  const count = (passed?: boolean) =>
    files.filter((file) => results[file]?.passed === passed).length;
  const sum = `${count(true)} passed, ${count(false)} failed, ${count()} not run`;
  return [...lines, "", sum].join("\n");
}
