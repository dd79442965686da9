import { mkdirSync, rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { ensureKubernetesPlugin } from "#lab/plugins/original";
import { stderrProgress } from "#lab/progress";
import { isLocked, withFileLock } from "#lab/toolchain/file-lock";
import { testSetup } from "../setup";
import { changedPaths, committedFiles, filesConcerned } from "./changed";
import { filesMatching, type SuiteFile, suiteFiles } from "./files";
import { fingerprintsOf } from "./fingerprint";
import { git } from "./git";
import { labsOnMachine } from "./labs";
import { CheckoutLane, resultsFile, scratchFolder, suiteFolder, suiteLock } from "./lane";
import { lastPassesFile, oldestFirst, readLastPasses } from "./last-passes";
import { readResults, renderTable, type Run, validResults, writeJson } from "./results";
import { runFiles } from "./run";

const flag = { type: "boolean" } as const;
const options = {
  again: flag,
  changed: flag,
  failed: flag,
  gate: flag,
  keep: flag,
  oldest: flag,
  "original-plugin": flag,
  report: flag,
  minutes: { type: "string" },
  project: { type: "string" },
  since: { type: "string" },
} as const;

/** With one of these, a file runs other cases than its own, or on other hosts. */
const choosingCases = /^CROFT_(CASE|DRIFTS|ROUNDS|SOAK_MINUTES|LAB_.*|TEST_.*)$/;

/** How the files run. */
interface Conditions {
  /** Whether the last fixture stays up for the next run. */
  readonly keep: boolean;
  readonly originalPlugin: boolean;
  /** The time in milliseconds after which no file starts. */
  readonly deadline: number;
}

/**
 * `npm run test:suite` and its relatives, which CONTRIBUTING.md describes.
 * @returns whether the selected files have passed
 */
async function main(args: string[]): Promise<boolean> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const conditions = {
    keep: values.keep === true,
    originalPlugin: values["original-plugin"] === true,
    deadline: deadlineAfter(values.minutes),
  };
  const all = suiteFiles.filter(
    ({ name, inGate }) => name.startsWith(values.project ?? "") && (inGate || !values.gate),
  );
  const named = positionals.length === 0 ? all : filesMatching(all, positionals);
  const files =
    (values.changed ?? values.since)
      ? filesConcerned(".", named, changedPaths(".", values.since))
      : named;
  const names = files.map(({ name }) => name);
  const isWhole =
    !values.gate && !Object.keys(process.env).some((variable) => choosingCases.test(variable));
  const run = {
    commit: git(".", "describe", "--always", "--exclude=*", "--abbrev=8", "--dirty=+").trim(),
    gate: values.gate === true,
    fingerprints: fingerprintsOf(".", files, conditions.originalPlugin),
    proving: isWhole ? committedFiles(".", files).map(({ name }) => name) : [],
  };
  const valid = () => validResults(readResults(resultsFile), run);
  const printTable = () => console.log(renderTable(names, valid()));
  if (!values.report) {
    mkdirSync(suiteFolder, { recursive: true });
    if (await isLocked(suiteLock))
      throw new Error("the suite is already running in this checkout; --report shows its results");
    await withFileLock(suiteLock, async () => {
      const known = valid();
      const open = files.filter(({ name }) => {
        const result = known[name];
        if (result === undefined || values.again) return true;
        // A pass from before the commit is not among the last passes yet.
        if (result.passed) return values.oldest && !result.proves && run.proving.includes(name);
        return values.failed;
      });
      const kept = Object.entries(readResults(resultsFile)).filter(
        ([name]) => !open.some((file) => file.name === name),
      );
      writeJson(resultsFile, Object.fromEntries(kept));
      const groups = values.oldest
        ? oldestFirst(
            open,
            readLastPasses(lastPassesFile),
            git(".", "rev-list", "HEAD").split("\n"),
          )
        : [open];
      await runInterruptibly(groups, run, conditions, printTable);
    });
  }
  printTable();
  const results = valid();
  // With a time limit, files that have not begun are expected.
  return names.every((name) => results[name]?.passed ?? values.minutes !== undefined);
}

/** @throws Error unless the text is a positive number */
function deadlineAfter(minutes: string | undefined): number {
  if (minutes === undefined) return Infinity;
  if (!(Number(minutes) > 0))
    throw new Error(`"${minutes}" is not a number of minutes; write --minutes 150, for example`);
  return Date.now() + Number(minutes) * 60_000;
}

/** @param groups each begins when the one before has ended */
async function runInterruptibly(
  groups: readonly (readonly SuiteFile[])[],
  run: Run,
  { keep, originalPlugin, deadline }: Conditions,
  printTable: () => void,
): Promise<void> {
  const progress = stderrProgress();
  for (const [stack, folder] of await labsOnMachine(progress))
    if (!folder.startsWith(`${scratchFolder}/`))
      throw new Error(
        `the tests create their own labs, and need the machine for them; run \`npx croft lab down --stack ${stack}\` in ${folder} first`,
      );
  const plugin = originalPlugin ? await ensureKubernetesPlugin(progress) : undefined;
  const lanes = [
    new CheckoutLane("a", run, progress, plugin),
    new CheckoutLane("b", run, progress, plugin),
  ] as const;
  const files = groups.flat();
  if (files.some(({ needs }) => needs === "tools"))
    for (const [, work] of testSetup) await work(progress);
  if (!run.gate && files.some(({ name }) => !run.proving.includes(name)))
    progress(
      `${lastPassesFile} gets no pass of a file with uncommitted changes, or with variables that choose its cases`,
    );
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.once(signal, () => {
      void Promise.all(lanes.map((lane) => lane.interrupt())).then(() => {
        printTable();
        progress("interrupted; the next run continues, and removes the labs that are left");
        process.exit(130);
      });
    });
  // A file that was interrupted in the second lane may continue in the first.
  await lanes[1].clear();
  for (const group of groups) await runFiles(group, lanes, () => Date.now() < deadline);
  if (keep) return;
  await lanes[0].clear();
  rmSync(scratchFolder, { recursive: true, force: true });
  progress("done");
}

main(process.argv.slice(2)).then(
  (passed) => (process.exitCode = passed ? 0 : 1),
  ({ message }: Error) => {
    console.error(`test:suite: ${message}`);
    process.exitCode = 2;
  },
);
