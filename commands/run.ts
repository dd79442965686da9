import { createInterface, type Interface } from "node:readline/promises";
import { projectFolder } from "../inventory/project";
import { UsageError } from "./command-line";

/** What `command.ts` in a command's folder exports. */
export interface Command<Args, Result extends boolean | number = boolean> {
  readonly usage: string;
  /** It never asks, so it leaves the terminal to others. @default absent: it may ask */
  readonly unattended?: true;
  /** The arguments that are not passed on to another program. @default all */
  ownArguments?(line: readonly string[]): readonly string[];
  /** @param line what follows the command's name @throws UsageError */
  parse(line: readonly string[]): Args;
  /** @returns whether everything asked for was done, or the exit code itself */
  work(args: Args, context: CommandContext): Promise<Result>;
}

/** With the person who started a command. */
export interface Dialogue {
  readonly say: (line: string) => void;
  /** @default absent: nobody is there */
  readonly ask?: (question: string) => Promise<string>;
  /** Does not show what is typed. @default absent: nobody is there */
  readonly askSecretly?: (question: string) => Promise<string>;
  /** Leaves the terminal to a child process meanwhile. @default absent: there is none */
  readonly lendTerminal?: <Result>(work: () => Promise<Result>) => Promise<Result>;
}

/** For a child process that may ask questions itself. */
export const onTerminal = <Result>({ lendTerminal }: Dialogue, work: () => Promise<Result>) =>
  lendTerminal ? lendTerminal(work) : work();

export const isYes = (answer: string) => /^y(es)?$/i.test(answer.trim());

/** What every command is given. */
export interface CommandContext extends Dialogue {
  /** Folder with the Pulumi.yaml. */
  readonly project: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Runs a command in the process's own folder and terminal. @returns the exit code */
export async function runCommand<Args>(
  name: string,
  command: Command<Args, boolean | number>,
  line: readonly string[],
): Promise<number> {
  const say = (text: string): void => void process.stdout.write(`${text}\n`);
  const own = command.ownArguments?.(line) ?? line;
  if (own.includes("--help") || own.includes("-h")) {
    say(command.usage);
    return 0;
  }
  let args: Args | undefined;
  let terminal: Terminal | undefined;
  try {
    args = command.parse(line);
    if (process.stdin.isTTY && !command.unattended) terminal = new Terminal();
    const project = projectFolder(process.cwd());
    const context = { project, env: process.env, say, ...terminal?.questions };
    const result = await command.work(args, context);
    return typeof result === "number" ? result : Number(!result);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    process.stderr.write(error instanceof UsageError ? `${message}\n` : `${name}: ${message}\n`);
    if (args === undefined) process.stderr.write(`\n${command.usage}\n`);
    return 1;
  } finally {
    terminal?.close();
  }
}

/** @param act what the person agrees to */
export async function agreed({ ask, say }: Dialogue, act: string): Promise<boolean> {
  if (ask === undefined) {
    say(`Nothing was changed: there is nobody to ask. Add --yes to ${act}.`);
    return false;
  }
  if (isYes(await ask(`${act[0]?.toUpperCase()}${act.slice(1)}? [yes, no] `))) return true;
  say("Nothing was changed.");
  return false;
}

const openLines = () =>
  interruptible(createInterface({ input: process.stdin, output: process.stdout }));

/** Reads from the start, so that nothing that is entered before a question counts as its answer. */
class Terminal {
  private lines = openLines();

  readonly questions = {
    ask: (question: string) => this.lines.question(question),
    askSecretly: (question: string) => this.lend(() => askHidden(question)),
    lendTerminal: <Result>(work: () => Promise<Result>) => this.lend(work),
  };

  private async lend<Result>(work: () => Promise<Result>): Promise<Result> {
    this.lines.close();
    try {
      return await work();
    } finally {
      this.lines = openLines();
    }
  }

  close(): void {
    this.lines.close();
  }
}

/**
 * Lets Ctrl-C end the process. readline would only stop reading, while open connections keep the
 * process alive.
 */
function interruptible(lines: Interface): Interface {
  return lines.on("SIGINT", () => {
    lines.close();
    process.kill(process.pid, "SIGINT");
  });
}

/** Asks on the terminal, without showing what is typed. */
async function askHidden(question: string): Promise<string> {
  // Turns the terminal's echo off, and has no output for its own.
  const hidden = interruptible(createInterface({ input: process.stdin, terminal: true }));
  // The standard output may be redirected to a file.
  process.stderr.write(question);
  try {
    return await hidden.question("");
  } finally {
    hidden.close();
    process.stderr.write("\n");
  }
}
