import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { sshArguments } from "#lab/twin/ssh";
import { Twin } from "#lab/twin/twin";
import {
  changes,
  executed,
  lineOf,
  type Remark,
  type ReportedRemark,
  type ReportedStep,
  remarks,
  resourceOf,
  type Step,
} from "./steps";
import { recordTiming } from "./timings";

const execute = promisify(execFile);

export interface Finished {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** What a run of the engine reports. */
export interface Diagnostics {
  readonly steps: readonly Step[];
  readonly remarks: readonly Remark[];
}

/** A resource in the state. */
export interface Existing {
  readonly kind: string;
  readonly name: string;
  /** Secrets are encrypted. */
  readonly inputs: Readonly<Record<string, unknown>>;
}

/**
 * The lab's site, used only with what a person has: the lab's commands, the Pulumi CLI, ssh and
 * curl.
 */
export class LabSite {
  /** The arguments of ssh, by host. */
  private readonly logins = new Map<string, readonly string[]>();

  private constructor(
    readonly environment: NodeJS.ProcessEnv,
    readonly stack: string,
    private readonly project?: string,
  ) {}

  /**
   * The same hosts and state, with all commands but the lab's own running in another project's
   * folder.
   */
  in(project: string, variables: NodeJS.ProcessEnv): LabSite {
    return new LabSite({ ...this.environment, ...variables }, this.stack, project);
  }

  /** For the lab's own commands only, before there are hosts. */
  static unopened(stack = "lab"): LabSite {
    return new LabSite(process.env, stack);
  }

  /**
   * Creates a stack's hosts and converges the site on them, for tests that need less than the whole
   * lab.
   */
  static async raise(stack: string): Promise<LabSite> {
    await LabSite.unopened(stack).lab("up");
    return LabSite.open(stack);
  }

  /** Creates a stack's hosts, with nothing on them. */
  static async bare(stack: string): Promise<LabSite> {
    await LabSite.unopened(stack).lab("hosts");
    return LabSite.open(stack);
  }

  /** Writes the inventory of a stack that only a test has, without applying it. */
  static declare(stack: string, inventory: string): void {
    writeFileSync(`stacks/${stack}.yaml`, inventory);
  }

  /** Removes whatever such a stack has, and its inventory. */
  static async remove(stack: string): Promise<void> {
    await LabSite.unopened(stack).lab("down");
    rmSync(`stacks/${stack}.yaml`, { force: true });
  }

  /** @throws Error if the lab is not up */
  static async open(stack = "lab"): Promise<LabSite> {
    const { stdout } = await execute("node", ["dist/lab/main.js", "env", "--stack", stack]);
    const { stdout: variables } = await execute("bash", ["-c", `${stdout}\nenv -0`], {
      maxBuffer: 1 << 24,
    });
    // The engine writes an event log only if its commands for debugging are enabled.
    const environment: NodeJS.ProcessEnv = { PULUMI_DEBUG_COMMANDS: "true" };
    for (const line of variables.split("\0")) {
      const at = line.indexOf("=");
      if (at > 0) environment[line.slice(0, at)] = line.slice(at + 1);
    }
    return new LabSite(environment, stack);
  }

  /** Runs a command in the lab's environment. The caller judges the exit code. */
  async run(program: string, args: readonly string[], timeoutSeconds = 600): Promise<Finished> {
    const began = Date.now();
    try {
      const { stdout, stderr } = await execute(program, [...args], {
        env: this.environment,
        cwd: this.project,
        maxBuffer: 1 << 28,
        timeout: timeoutSeconds * 1000,
      });
      return { code: 0, stdout, stderr };
    } catch (error) {
      const failed = error as { code?: number | string; stdout?: string; stderr?: string };
      if (typeof failed.code !== "number") throw error;
      return { code: failed.code, stdout: failed.stdout ?? "", stderr: failed.stderr ?? "" };
    } finally {
      recordTiming(program, args, (Date.now() - began) / 1000);
    }
  }

  /** Runs a lab command on this stack: `npm run lab -- COMMAND --stack STACK ARGS`. */
  async lab(command: string, ...args: readonly string[]): Promise<string> {
    const argv = ["dist/lab/main.js", command, "--stack", this.stack, ...args];
    // `up` and `hosts` first build what the cache lacks, such as another version of Kubernetes.
    const done = await new LabSite(this.environment, this.stack).run("node", argv, 2400);
    if (done.code !== 0) throw new Error(`${argv.join(" ")}: exit ${done.code}\n${tail(done)}`);
    return done.stdout;
  }

  /** Runs a shell text on a host as root, or on the "workstation" in the lab's environment. */
  async on(host: string, text: string): Promise<string> {
    const done = await (host === "workstation"
      ? this.run("bash", ["-c", text], 900)
      : this.run("ssh", [...(await this.loginTo(host)), text], 900));
    if (done.code !== 0) throw new Error(`${host}: ${text}: exit ${done.code}\n${tail(done)}`);
    return done.stdout;
  }

  /**
   * The arguments of ssh. `lab shell` needs a second of CPU time for them, which tests that poll
   * would take from the hosts.
   */
  async loginTo(host: string): Promise<readonly string[]> {
    if (!this.logins.has(host)) {
      const twin = await Twin.existing(this.stack);
      this.logins.set(host, sshArguments(twin.paths, twin.host(host)));
    }
    return this.logins.get(host)!;
  }

  /** The steps of a plain preview that change something. */
  async preview(): Promise<readonly Step[]> {
    return (await this.previewWithRemarks()).steps;
  }

  /** A preview, with what the provider says about its resources. */
  async previewWithRemarks(): Promise<Diagnostics> {
    const done = await this.run("pulumi", ["preview", "--json", "--non-interactive"]);
    if (done.code !== 0) throw new Error(`preview: exit ${done.code}\n${tail(done)}`);
    const { steps, diagnostics } = JSON.parse(done.stdout) as {
      steps?: ReportedStep[];
      diagnostics?: ReportedRemark[];
    };
    return { steps: changes(steps ?? []), remarks: remarks(diagnostics ?? []) };
  }

  /** Applies the declaration. @returns the executed steps, from the engine's event log */
  async up(): Promise<readonly Step[]> {
    const { code, steps, errors, output } = await this.tryUp();
    if (code !== 0) {
      // The end of the output may have only other resources' warnings.
      const lines = errors.map(({ name, text }) => `${name}: ${text}\n`);
      throw new Error(`up: exit ${code}\n${lines.join("")}${output}`);
    }
    return steps;
  }

  /** Applies the declaration, which may fail. */
  async tryUp(): Promise<
    ReturnType<typeof executed> & { readonly code: number; readonly output: string }
  > {
    const folder = mkdtempSync(join(tmpdir(), "croft-up-"));
    const log = join(folder, "events.json");
    const argv = ["up", "--yes", "--skip-preview", "--non-interactive", "--event-log", log];
    try {
      // An upgrade takes minutes for each node.
      const done = await this.run("pulumi", argv, 2400);
      return { code: done.code, output: tail(done), ...executed(readFileSync(log, "utf8")) };
    } finally {
      rmSync(folder, { recursive: true });
    }
  }

  /** The resources in the state, with their inputs. */
  async resources(): Promise<readonly Existing[]> {
    const done = await this.run("pulumi", ["stack", "export"]);
    if (done.code !== 0) throw new Error(`stack export\n${tail(done)}`);
    const { deployment } = JSON.parse(done.stdout) as {
      deployment: { resources?: { urn: string; inputs?: Record<string, unknown> }[] };
    };
    return (deployment.resources ?? []).map(({ urn, inputs }) => ({
      ...resourceOf(urn),
      inputs: inputs ?? {},
    }));
  }

  /** @throws Error with the steps of the last preview, if none is empty within this time */
  async quiet(seconds: number): Promise<void> {
    let steps: readonly Step[] = [];
    const ask = async () => ((steps = await this.preview()).length === 0 ? true : undefined);
    await eventually("an empty preview", seconds, ask).catch(({ message }: Error) => {
      throw new Error([message, ...steps.map(lineOf)].join("\n"));
    });
  }

  /** Response body of a URL; undefined if there is none. */
  async fetch(url: string, seconds = 5): Promise<string | undefined> {
    const done = await this.run("curl", ["-sf", "--max-time", String(seconds), url]);
    return done.code === 0 ? done.stdout : undefined;
  }

  /** A stack output that is text. */
  async output(name: string): Promise<string> {
    const done = await this.run("pulumi", ["stack", "output", name, "--show-secrets"]);
    if (done.code !== 0) throw new Error(`stack output ${name}\n${tail(done)}`);
    return done.stdout.trim();
  }
}

function tail(done: Finished): string {
  return `${done.stdout}\n${done.stderr}`.slice(-4000);
}

/**
 * Asks once a second until there is an answer.
 * @throws Error that names what was awaited, after `seconds`
 */
export async function eventually<T>(
  what: string,
  seconds: number,
  ask: () => Promise<T | undefined>,
): Promise<T> {
  const end = Date.now() + seconds * 1000;
  for (;;) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    if (Date.now() > end) throw new Error(`${what}: not within ${seconds} s`);
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}
