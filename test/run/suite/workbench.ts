import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Progress } from "../../../lab/progress";
import { ensureDaemon, hasContainers } from "../../../lab/twin/daemon";
import { Docker } from "../../../lab/twin/docker";
import { CHECKOUT_LABEL, STACK_LABEL } from "../../../lab/twin/hosts";
import { SavedInventories } from "./inventories";
import { readResults, type Result, verdictOf, type VitestReport, writeResults } from "./results";
import type { Workbench } from "./run";

/** Has the results and the logs. */
export const suiteFolder = ".suite";
export const resultsFile = join(suiteFolder, "results.json");

const logOf = (name: string) => join(suiteFolder, `${name.replace("/", "-")}.log`);

/** The checkout in the current directory, with the lab's hosts. */
export class CheckoutWorkbench implements Workbench {
  private readonly inventories = new SavedInventories("stacks", join(suiteFolder, "stacks"));
  /** The tests' TMPDIR, where some of them install Croft and create labs. It has to be outside the checkout for that. */
  private readonly scratch = join(
    tmpdir(),
    `croft-suite-${createHash("sha256").update(process.cwd()).digest("hex").slice(0, 6)}`,
  );
  private child?: ChildProcess;

  constructor(private readonly progress: Progress) {}

  /** @throws Error if the checkout has a lab that is not the suite's to remove */
  async begin(): Promise<void> {
    if (this.inventories.exist) return this.cleanUp({ keepLab: false });
    const other = (await this.labs()).find((stack) => stack !== "lab");
    if (other !== undefined)
      throw new Error(
        `the suite would remove the lab of the stack ${other}; run \`npm run lab -- down --stack ${other}\` first`,
      );
  }

  /** Ends what is running. The next run removes its labs. */
  async interrupt(): Promise<void> {
    const { child } = this;
    if (child?.pid !== undefined && child.exitCode === null) {
      child.removeAllListeners("exit");
      process.kill(-child.pid, "SIGKILL");
      await once(child, "exit");
    }
    this.inventories.restore();
  }

  async isLabConverged(): Promise<boolean> {
    const preview = `variables=$(node dist/lab/main.js env) && eval "$variables" && pulumi preview --expect-no-changes --non-interactive`;
    return (await this.labs()).includes("lab") && this.succeeds("preview", "bash", "-c", preview);
  }

  async createLab(): Promise<void> {
    this.progress(`creating the lab; its log is ${logOf("up")}`);
    if (!(await this.succeeds("up", "node", "dist/lab/main.js", "up")))
      throw new Error(`the lab does not come up; see ${logOf("up")}`);
  }

  async cleanUp({ keepLab }: { readonly keepLab: boolean }): Promise<void> {
    this.inventories.restore();
    for (const [stack, checkout] of await this.owners()) {
      if (keepLab && stack === "lab") continue;
      // `down` removes the hosts of another folder only if that folder's lab is gone.
      if (checkout !== process.cwd()) rmSync(checkout, { recursive: true, force: true });
      if (!(await this.succeeds("down", "node", "dist/lab/main.js", "down", "--stack", stack)))
        throw new Error(`the lab of the stack ${stack} cannot be removed; see ${logOf("down")}`);
    }
    this.inventories.forget();
  }

  async test(file: string): Promise<Result> {
    const report = join(suiteFolder, "report.json");
    rmSync(report, { force: true });
    const commit = execFileSync("git", ["describe", "--always", "--dirty=+"], { encoding: "utf8" });
    this.inventories.save();
    this.progress(`${file}: running; its log is ${logOf(file)}`);
    const began = Date.now();
    // Most tests continue where the one before has ended, so those after a failure would only wait for their timeouts.
    const succeeded = await this.succeeds(
      file,
      ...["npx", "vitest", "run", "--project", file.split("/")[0]!, `test/${file}.test.ts`],
      ...["--bail=1", "--reporter=verbose", "--reporter=json", `--outputFile.json=${report}`],
    );
    const reported = existsSync(report)
      ? (JSON.parse(readFileSync(report, "utf8")) as VitestReport)
      : { testResults: [] };
    const seconds = Math.round((Date.now() - began) / 1000);
    return { ...verdictOf({ ...reported, success: succeeded }), seconds, commit: commit.trim() };
  }

  record(file: string, result: Result): void {
    writeResults(resultsFile, { ...readResults(resultsFile), [file]: result });
    this.progress(`${file}: ${result.passed ? "passed" : "FAILED"} (${result.detail})`);
  }

  private async labs(): Promise<string[]> {
    return [...(await this.owners()).keys()];
  }

  /** The stacks that have hosts and belong to this checkout or to one of its tests, each with its folder. */
  private async owners(): Promise<Map<string, string>> {
    if (!hasContainers()) return new Map();
    const docker = new Docker(await ensureDaemon(this.progress));
    const format = `{{.Label "${STACK_LABEL}"}}\t{{.Label "${CHECKOUT_LABEL}"}}`;
    const lines = await docker.run("container", "ls", "--all", "--format", format);
    const all = lines.split("\n").map((line) => line.split("\t") as [string, string]);
    return new Map(
      all.filter(([, of = ""]) => of === process.cwd() || of.startsWith(`${this.scratch}/`)),
    );
  }

  /** Runs a command in a process group of its own, so that an interruption can end all of it. */
  private async succeeds(log: string, ...[command, ...args]: readonly string[]): Promise<boolean> {
    mkdirSync(this.scratch, { recursive: true });
    const output = openSync(logOf(log), "w");
    const env = { ...process.env, NO_COLOR: "1", TMPDIR: this.scratch };
    this.child = spawn(command!, args, { stdio: ["ignore", output, output], detached: true, env });
    closeSync(output);
    const [code] = (await once(this.child, "exit")) as [number | null];
    return code === 0;
  }
}
