import { execFile, spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { parse } from "yaml";
import { croftPlugin, layScratchProject } from "../../lab/engine/scratch-project";
import { projectRoot } from "../../lab/paths";
import { installStandIn, versionsOf } from "../../lab/plugins/install";
import { afterFile } from "./cleanup";

const ROOT = projectRoot();
const UP = ["up", "--yes", "--non-interactive", "--skip-preview"];

export interface Run {
  readonly code: number;
  readonly stdout: string;
  /** Both output streams. */
  readonly output: string;
}

export interface Step {
  readonly op: string;
  readonly name: string;
  /** Property paths that differ, sorted. */
  readonly fields: readonly string[];
}

interface EngineProjectArgs {
  /** Text of index.js; replaced by `program()`. */
  readonly program: string;
  /** Sections of Pulumi.yaml. */
  readonly sections: object;
  /** What CLI and program inherit from the caller besides PATH. Our variables take precedence. */
  readonly inherited: NodeJS.ProcessEnv;
  /** Variables for program and plugins. */
  readonly environment: NodeJS.ProcessEnv;
  readonly timeoutSeconds: number;
  /** Operations that a preview shows although they change nothing. */
  readonly quiet: readonly string[];
}

/** A temporary project with a file backend and the real CLI, removed after the test file. */
export class EngineProject {
  readonly folder = mkdtempSync(join(tmpdir(), "croft-engine-"));
  /** The engine's home. */
  readonly home = join(this.folder, "home");
  private readonly environment: NodeJS.ProcessEnv;

  constructor(private readonly args: EngineProjectArgs) {
    afterFile(() => rmSync(this.folder, { recursive: true, force: true }));
    const variables = layScratchProject(this.folder, args.program, args.sections);
    this.environment = { ...args.inherited, ...variables, ...args.environment };
  }

  program(text: string): void {
    writeFileSync(join(this.folder, "index.js"), text);
  }

  /** Runs the CLI without colours. The caller judges the exit code. */
  async run(args: readonly string[], variables: NodeJS.ProcessEnv = {}): Promise<Run> {
    const options = {
      cwd: this.folder,
      env: { ...this.environment, ...variables },
      maxBuffer: 1 << 26,
      timeout: this.args.timeoutSeconds * 1000,
    };
    try {
      const words = [...args, "--color=never"];
      const { stdout, stderr } = await promisify(execFile)("pulumi", words, options);
      return { code: 0, stdout, output: stdout + stderr };
    } catch (error) {
      const failed = error as Error & { code?: number | string; stdout?: string; stderr?: string };
      const { code, message, stdout = "", stderr = "" } = failed;
      if (typeof code !== "number") throw new Error([message, stdout, stderr].join("\n"));
      return { code, stdout, output: stdout + stderr };
    }
  }

  /** What the CLI prints. @throws Error with its output if it fails */
  async pulumi(...args: readonly string[]): Promise<string> {
    return (await this.succeed(args)).stdout;
  }

  /** @throws Error with the CLI's output if it fails */
  async up(variables: NodeJS.ProcessEnv = {}): Promise<string> {
    return (await this.succeed(UP, variables)).output;
  }

  /** Starts an `up` in its own process group, to be interrupted. */
  startUp(variables: NodeJS.ProcessEnv = {}): ChildProcess {
    return spawn("pulumi", UP, {
      cwd: this.folder,
      env: { ...this.environment, ...variables },
      detached: true,
      stdio: "ignore",
    });
  }

  /**
   * Steps of a plain preview that change something. @throws Error with the CLI's output if it fails
   */
  async preview(variables: NodeJS.ProcessEnv = {}): Promise<Step[]> {
    const words = ["preview", "--json", "--non-interactive"];
    const { steps } = JSON.parse((await this.succeed(words, variables)).stdout) as {
      steps: { op: string; urn: string; detailedDiff?: Record<string, unknown> | null }[];
    };
    return steps
      .filter(({ op }) => !this.args.quiet.includes(op))
      .map(({ op, urn, detailedDiff }) => ({
        op,
        name: urn.split("::").at(-1) ?? "",
        fields: Object.keys(detailedDiff ?? {}).sort(),
      }));
  }

  /** The stack as the CLI exports it. */
  state(): Promise<string> {
    return this.pulumi("stack", "export");
  }

  /** Everything that the backend has written, including any secret in clear text. */
  stateText(): string {
    const read = (folder: string): string =>
      readdirSync(folder, { withFileTypes: true })
        .map((entry) => {
          const path = join(folder, entry.name);
          return entry.isDirectory() ? read(path) : readFileSync(path, "utf8");
        })
        .join("\n");
    return read(join(this.folder, "state"));
  }

  private async succeed(args: readonly string[], variables?: NodeJS.ProcessEnv): Promise<Run> {
    const run = await this.run(args, variables);
    if (run.code !== 0) {
      throw new Error(`pulumi ${args.join(" ")}: exit ${run.code}\n${run.output}`);
    }
    return run;
  }
}

/**
 * A project that uses the croft provider, in its own environment.
 *
 * @param program text of index.js; `compiled("provider/kinds/file/resource")` requires a module of
 * the build
 * @param plugin folder with the executable pulumi-resource-croft
 */
export function croftProject(
  program: string,
  environment: NodeJS.ProcessEnv,
  plugin?: string,
): EngineProject {
  const build = JSON.stringify(`${join(ROOT, "dist")}/`);
  return new EngineProject({
    program: `const compiled = (path) => require(${build} + path);\n${program}`,
    sections: croftPlugin(plugin),
    inherited: {},
    environment,
    timeoutSeconds: 120,
    // In a preview, the provider has every resource read.
    quiet: ["same", "refresh"],
  });
}

/**
 * A project that uses the lab's stand-ins for other providers, and Croft's own, in the caller's
 * environment. It has the product's options for the engine, since these providers read nothing by
 * themselves.
 *
 * @param program text of index.js
 */
export function standInProject(
  program: string,
  environment: NodeJS.ProcessEnv = {},
): EngineProject {
  const { options } = parse(readFileSync(join(ROOT, "Pulumi.yaml"), "utf8")) as { options: object };
  const project = new EngineProject({
    program,
    sections: { ...croftPlugin(), options },
    inherited: process.env,
    environment,
    timeoutSeconds: 240,
    quiet: ["same", "refresh"],
  });
  for (const name of ["tls", "command", "kubernetes"]) {
    for (const version of versionsOf(name)) installStandIn(project.home, name, version);
  }
  return project;
}
