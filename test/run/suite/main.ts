import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { stderrProgress } from "../../../lab/progress";
import { isLocked, withFileLock } from "../../../lab/toolchain/file-lock";
import { filesMatching, suiteFiles } from "./files";
import { readResults, renderTable, writeResults } from "./results";
import { runFiles } from "./run";
import { CheckoutWorkbench, resultsFile, suiteFolder } from "./workbench";

const flag = { type: "boolean" } as const;

/** `npm run test:suite`, which CONTRIBUTING.md describes. @returns whether all selected files have passed */
async function main(args: string[]): Promise<boolean> {
  const options = { again: flag, failed: flag, report: flag };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const all = suiteFiles(".");
  const files = positionals.length === 0 ? all : filesMatching(all, positionals);
  const printTable = () => console.log(renderTable(files, readResults(resultsFile)));
  if (!values.report) {
    mkdirSync(suiteFolder, { recursive: true });
    const lock = join(suiteFolder, "lock");
    if (await isLocked(lock))
      throw new Error("the suite is already running in this checkout; --report shows its results");
    await withFileLock(lock, async () => {
      const kept = Object.entries(readResults(resultsFile)).filter(
        ([file, { passed }]) =>
          !(files.includes(file) && (values.again || (values.failed && !passed))),
      );
      const results = Object.fromEntries(kept);
      writeResults(resultsFile, results);
      const open = files.filter((file) => !(file in results));
      await runInterruptibly(open, printTable);
    });
  }
  printTable();
  const results = readResults(resultsFile);
  return files.every((file) => results[file]?.passed);
}

async function runInterruptibly(files: readonly string[], printTable: () => void): Promise<void> {
  const progress = stderrProgress();
  const bench = new CheckoutWorkbench(progress);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.once(signal, () => {
      void bench.interrupt().then(() => {
        printTable();
        progress("interrupted; `npm run test:suite` continues, and removes the labs that are left");
        process.exit(130);
      });
    });
  await bench.begin();
  await runFiles(files, bench);
}

main(process.argv.slice(2)).then(
  (passed) => (process.exitCode = passed ? 0 : 1),
  ({ message }: Error) => {
    console.error(`test:suite: ${message}`);
    process.exitCode = 2;
  },
);
