import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureImages } from "../../lab/mirror/fill";
import { conformanceImages } from "../../lab/mirror/images/applications/conformance";
import { type Progress, stderrProgress } from "../../lab/progress";
import { isLocked, withFileLock } from "../../lab/toolchain/file-lock";
import { ensureWorkstation } from "../../lab/toolchain/workstation";
import { suiteFolder, suiteLock } from "../run/suite/lane";
import { runInBatches } from "./batches";
import { E2eProgram } from "./e2e";
import { readResults, renderCounts, renderReport, type Result, writeResults } from "./results";
import { withSite } from "./site";

const flag = { type: "boolean" } as const;
const options = { again: flag, failed: flag, report: flag };
const resultsFile = join(suiteFolder, "conformance.json");
const log = join(suiteFolder, "conformance.log");
let isInterrupted = false;

/**
 * `npm run test:conformance`, which CONTRIBUTING.md describes.
 * @returns whether all selected tests have passed
 */
async function main(args: string[]): Promise<boolean> {
  const { values, positionals: words } = parseArgs({ args, options, allowPositionals: true });
  const progress = stderrProgress();
  mkdirSync(suiteFolder, { recursive: true });
  await ensureWorkstation(progress);
  const program = await E2eProgram.build(log, progress);
  const all = (await program.list()).sort();
  const unknown = words.find((word) => !all.some((name) => name.includes(word)));
  if (unknown !== undefined) throw new Error(`no conformance test has "${unknown}" in its name`);
  const tests = all.filter(
    (name) => words.length === 0 || words.some((word) => name.includes(word)),
  );
  if (!values.report) {
    if (await isLocked(suiteLock))
      throw new Error("tests are already running in this checkout; --report shows the results");
    await withFileLock(suiteLock, async () => {
      const isStale = ([name, { passed }]: [string, Result]) =>
        tests.includes(name) && (values.again || (values.failed && !passed));
      const kept = Object.entries(readResults(resultsFile)).filter((entry) => !isStale(entry));
      writeResults(resultsFile, Object.fromEntries(kept));
      await runOpen(program, tests, progress);
    });
  }
  const results = readResults(resultsFile);
  console.log(renderReport(tests, results));
  return tests.every((name) => results[name]?.passed);
}

/** Runs those of the tests that have no result. */
async function runOpen(
  program: E2eProgram,
  tests: readonly string[],
  progress: Progress,
): Promise<void> {
  const results = { ...readResults(resultsFile) };
  const open = tests.filter((name) => !(name in results));
  if (open.length === 0) return;
  await ensureImages(conformanceImages, progress);
  // The terminal sends it to the tests too. They end, and then the site is removed.
  process.once("SIGINT", () => {
    isInterrupted = true;
    progress("interrupted; the next run continues");
  });
  await withSite(progress, (kubeconfig) => {
    progress(`running ${open.length} tests; their log is ${log}`);
    return runInBatches(open, async (batch) => {
      Object.assign(results, await program.test(batch, kubeconfig));
      writeResults(resultsFile, results);
      progress(renderCounts(tests, results));
    });
  });
}

main(process.argv.slice(2)).then(
  (passed) => (process.exitCode = passed ? 0 : 1),
  ({ message }: Error) => {
    // After an interruption, the error only says that a test has not run.
    if (!isInterrupted) console.error(`test:conformance: ${message}`);
    process.exitCode = isInterrupted ? 130 : 2;
  },
);
