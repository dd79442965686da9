import { type ChildProcess, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { twinNasFolder } from "#inventory/twin/folders";
import type { Progress } from "#lab/progress";
import { seedOr } from "../../support/seed";
import { withHelpers } from "../helpers";
import { CheckoutCopy } from "./checkout-copy";
import { saveDiagnostics } from "./diagnostics";
import { type Fixture, fixtureOf, pathOf, projectOf, type SuiteFile } from "./files";
import { labsOnMachine } from "./labs";
import {
  lastPassesFile,
  nextSeed,
  readLastPasses,
  withResult,
  writeLastPasses,
} from "./last-passes";
import { readResults, type Run, spentOf, verdictOf, type VitestReport, writeJson } from "./results";
import type { Lane } from "./run";

/** Has the results and the logs. */
export const suiteFolder = ".suite";
export const resultsFile = join(suiteFolder, "results.json");
export const suiteLock = join(suiteFolder, "lock");

/** Has the lanes. It is outside the checkout, since some tests install Croft as a package. */
export const scratchFolder = join(
  tmpdir(),
  `croft-suite-${createHash("sha256").update(process.cwd()).digest("hex").slice(0, 6)}`,
);

const fileOf = (name: string, ending = "log") =>
  join(suiteFolder, `${name.replaceAll("/", "-")}.${ending}`);
const textOf = (path: string) => (existsSync(path) ? readFileSync(path, "utf8") : "");
const preloading = { CROFT_TEST_PRELOADED: "1" };
const lab = "node dist/lab/main.js";

/** A copy of the checkout in the current directory, with its labs. */
export class CheckoutLane implements Lane {
  /** The tests' TMPDIR, where some of them create labs of their own. */
  private readonly scratch: string;
  private readonly copy: CheckoutCopy;
  /**
   * Names the fixture while it can be trusted. A test that fails or is killed may leave what no
   * preview shows.
   */
  private readonly marker: string;
  private child?: ChildProcess;

  constructor(
    private readonly name: string,
    private readonly run: Run,
    private readonly progress: Progress,
    /**
     * The path of Pulumi's own Kubernetes plugin. @default the labs choose their plugins as usual
     */
    private readonly plugin?: string,
  ) {
    this.scratch = join(scratchFolder, name);
    this.copy = new CheckoutCopy(".", join(this.scratch, "checkout"));
    this.marker = join(this.copy.folder, ".lab/lab/fixture");
  }

  /** Ends what is running. The next run removes its labs. */
  async interrupt(): Promise<void> {
    const { child } = this;
    if (child?.pid === undefined || child.exitCode !== null) return;
    child.removeAllListeners("exit");
    process.kill(-child.pid, "SIGKILL");
    await once(child, "exit");
  }

  async has(fixture: Fixture): Promise<boolean> {
    if (textOf(this.marker) !== this.markOf(fixture)) return false;
    this.copy.resetInventories(fixture);
    const preview = "pulumi preview --expect-no-changes --non-interactive";
    return this.succeeds("preview", `variables=$(${lab} env) && eval "$variables" && ${preview}`);
  }

  async create(fixture: Fixture): Promise<void> {
    this.copy.resetInventories(fixture);
    this.progress(
      `creating the fixture ${fixture} in ${this.copy.folder}; its log is ${fileOf(fixture)}`,
    );
    // With Ceph, the inventory declares this folder.
    const folder = `${lab} hosts && ${lab} shell gate -- install -d -o 65532 ${twinNasFolder}/visits && `;
    const [before, variables] = fixture === "cluster" ? [folder, preloading] : ["", {}];
    const diagnostics = fileOf(fixture, "hosts");
    rmSync(diagnostics, { recursive: true, force: true });
    if (await this.succeeds(fixture, `${before}${lab} up`, variables)) return;
    await saveDiagnostics(this.scratch, diagnostics);
    throw new Error(
      `the fixture ${fixture} does not come up; see ${fileOf(fixture)} and ${diagnostics}`,
    );
  }

  async clear(): Promise<void> {
    for (const [stack, folder] of await labsOnMachine(this.progress)) {
      if (!folder.startsWith(`${this.scratch}/`)) continue;
      // `down` removes the hosts of another folder only if that folder's lab is gone.
      if (folder !== this.copy.folder) rmSync(folder, { recursive: true, force: true });
      const log = `down-${this.name}`;
      if (!(await this.succeeds(log, `${lab} down --stack ${stack}`)))
        throw new Error(`the lab of the stack ${stack} cannot be removed; see ${fileOf(log)}`);
    }
    this.copy.resetInventories();
  }

  async test(file: SuiteFile): Promise<void> {
    const { name } = file;
    const [report, timings] = [resolve(fileOf(name, "json")), resolve(fileOf(name, "timings"))];
    const diagnostics = fileOf(name, "hosts");
    for (const path of [report, timings, diagnostics, this.marker])
      rmSync(path, { recursive: true, force: true });
    const seed = this.seedOf(file);
    this.progress(`${name}: running; its log is ${fileOf(name)}`);
    const began = Date.now();
    // Most tests continue where the one before has ended, so those after a failure would only wait
    // for their timeouts.
    const success = await this.succeeds(
      name,
      `node_modules/.bin/vitest run --project ${projectOf(file)} ${pathOf(file)} --bail=1 ` +
        '--reporter=verbose --reporter=json --outputFile.json="$CROFT_TEST_REPORT"',
      {
        CROFT_TEST_REPORT: report,
        CROFT_TEST_TIMINGS: timings,
        CROFT_TEST_DIAGNOSTICS: resolve(diagnostics),
        ...(seed !== undefined && { CROFT_TEST_SEED: String(seed) }),
        CROFT_TEST_GATE: this.run.gate ? "1" : "",
        ...(file.preloaded && preloading),
      },
    );
    const { testResults = [] } = JSON.parse(textOf(report) || "{}") as Partial<VitestReport>;
    const result = {
      ...verdictOf({ testResults, success }),
      seconds: Math.round((Date.now() - began) / 1000),
      spent: spentOf(textOf(timings)),
      commit: this.run.commit,
      fingerprint: this.run.fingerprints[name]!,
      gate: this.run.gate,
      ...(this.run.proving.includes(name) && { proves: this.run.commit.replace("+", "") }),
      ...(seed !== undefined && { seed }),
    };
    writeJson(resultsFile, { ...readResults(resultsFile), [name]: result });
    writeLastPasses(lastPassesFile, withResult(readLastPasses(lastPassesFile), name, result));
    this.progress(`${name}: ${result.passed ? "passed" : "FAILED"} (${result.detail})`);
    // The file has saved them itself, unless it was killed or has failed in its clean-up.
    if (!result.passed && !existsSync(diagnostics))
      await saveDiagnostics(this.scratch, diagnostics);
    if (existsSync(diagnostics))
      this.progress(`${name}: the journals, pods and events are in ${diagnostics}`);
    const fixture = fixtureOf(file);
    if (fixture && result.passed && existsSync(join(this.marker, "..")))
      writeFileSync(this.marker, this.markOf(fixture));
  }

  /**
   * A state that one plugin has written shows differences with the other, so they share no fixture.
   */
  private markOf(fixture: Fixture): string {
    return `${fixture} ${this.plugin ?? ""}`;
  }

  /** @returns undefined unless the file is sampled */
  private seedOf(file: SuiteFile): number | undefined {
    const isSampled = withHelpers(pathOf(file), this.copy.folder).includes("test/support/seed.ts");
    if (!isSampled || this.run.gate) return undefined;
    return seedOr(nextSeed(readLastPasses(lastPassesFile), file.name));
  }

  /** Runs a shell text in a process group of its own, so that an interruption can end all of it. */
  private async succeeds(log: string, text: string, variables = {}): Promise<boolean> {
    const output = openSync(fileOf(log), "w");
    const env = {
      ...process.env,
      ...variables,
      CROFT_TEST_KUBERNETES_PLUGIN: this.plugin,
      NO_COLOR: "1",
      TMPDIR: this.scratch,
    };
    const options = { cwd: this.copy.folder, detached: true, env };
    this.child = spawn("bash", ["-c", text], { ...options, stdio: ["ignore", output, output] });
    closeSync(output);
    const [code] = (await once(this.child, "exit")) as [number | null];
    return code === 0;
  }
}
