import { mkdirSync, rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { stderrProgress } from "../../../lab/progress";
import { isLocked, withFileLock } from "../../../lab/toolchain/file-lock";
import { changedPaths, filesConcerned } from "./changed";
import { filesMatching, type SuiteFile, suiteFiles } from "./files";
import { fingerprintsOf } from "./fingerprint";
import { git } from "./git";
import { labsOnMachine } from "./labs";
import { CheckoutLane, resultsFile, scratchFolder, suiteFolder, suiteLock } from "./lane";
import { readResults, renderTable, type Run, validResults, writeResults } from "./results";
import { runFiles } from "./run";

const flag = { type: "boolean" } as const;
const options = {
  again: flag,
  changed: flag,
  failed: flag,
  gate: flag,
  keep: flag,
  report: flag,
  project: { type: "string" },
  since: { type: "string" },
} as const;

/** `npm run test:suite` and its relatives, which CONTRIBUTING.md describes. @returns whether all selected files have passed */
async function main(args: string[]): Promise<boolean> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const all = suiteFiles.filter(
    ({ name, inGate }) => name.startsWith(values.project ?? "") && (inGate || !values.gate),
  );
  const named = positionals.length === 0 ? all : filesMatching(all, positionals);
  const files =
    (values.changed ?? values.since)
      ? filesConcerned(named, changedPaths(".", values.since))
      : named;
  const names = files.map(({ name }) => name);
  const run = {
    commit: git(".", "describe", "--always", "--dirty=+").trim(),
    gate: values.gate === true,
    fingerprints: fingerprintsOf(".", files),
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
        return result === undefined || values.again || (values.failed && !result.passed);
      });
      const kept = Object.entries(readResults(resultsFile)).filter(
        ([name]) => !open.some((file) => file.name === name),
      );
      writeResults(resultsFile, Object.fromEntries(kept));
      await runInterruptibly(open, run, values.keep === true, printTable);
    });
  }
  printTable();
  const results = valid();
  return names.every((name) => results[name]?.passed);
}

/** @param keep whether the last fixture stays up for the next run */
async function runInterruptibly(
  files: readonly SuiteFile[],
  run: Run,
  keep: boolean,
  printTable: () => void,
): Promise<void> {
  const progress = stderrProgress();
  for (const [stack, folder] of await labsOnMachine(progress))
    if (!folder.startsWith(`${scratchFolder}/`))
      throw new Error(
        `the tests create their own labs, and need the machine for them; run \`npx croft lab down --stack ${stack}\` in ${folder} first`,
      );
  const lanes = [
    new CheckoutLane("a", run, progress),
    new CheckoutLane("b", run, progress),
  ] as const;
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
  await runFiles(files, lanes);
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
