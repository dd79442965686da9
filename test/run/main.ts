import { spawnSync } from "node:child_process";
import { stderrProgress } from "../../lab/progress";
import { linters } from "./lint";
import { lintSetup, ruff, testSetup } from "./setup";

/**
 * `npm run test:integration`, and with the argument `--lint-only`, `npm run check`: sets up what it
 * may, runs what it can, and ends with what it has left out. Under CI, a failed set-up is an error,
 * so that no landing passes by skipping.
 * @param args others are vitest's
 */
async function main(args: readonly string[]): Promise<boolean> {
  const lintOnly = args.includes("--lint-only");
  const progress = stderrProgress();
  const omissions: string[] = [];
  for (const [what, work] of lintOnly ? lintSetup : testSetup) {
    await work(progress).catch(({ message }: Error) => {
      omissions.push(`Could not set up ${what}: ${message}`);
      progress(omissions.at(-1)!);
    });
  }
  if (process.env["CI"] && omissions.length > 0) return false;
  const passes = (command: string, ...rest: readonly string[]) =>
    spawnSync(command, rest, { stdio: "inherit" }).status === 0;
  for (const { name, command, isInstalled } of lintOnly ? linters : []) {
    if (isInstalled?.() === false) {
      omissions.push(`Skipped ${name}, which is not installed.`);
      continue;
    }
    progress(name);
    if (!passes("sh", "-c", command, ruff)) return false;
  }
  const passed = lintOnly || passes("npx", "vitest", "run", "--project", "integration", ...args);
  for (const line of omissions) console.log(line);
  return passed;
}

void main(process.argv.slice(2)).then((passed) => (process.exitCode = passed ? 0 : 1));
