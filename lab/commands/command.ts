import { UsageError } from "../../commands/command-line";
import type { Progress } from "../progress";

/** Arguments of a command. */
export interface CommandInput {
  readonly stack: string;
  /** Positional arguments after the command's name. */
  readonly positionals: readonly string[];
  /** Arguments after `--`. */
  readonly rest: readonly string[];
  readonly progress: Progress;
}

/** A command of the lab. */
export interface Command {
  /** The command's synopsis, for its line in the help. */
  readonly usage: string;
  readonly summary: string;
  /** What each of its verbs does, keyed by the verb's synopsis. @default absent: it has none */
  readonly verbs?: Readonly<Record<string, string>>;
  /** @returns the exit code */
  run(input: CommandInput): Promise<number>;
}

/** @throws UsageError if there are arguments although the command's usage is only its name */
export function refuseArguments(
  { usage }: Pick<Command, "usage">,
  { positionals, rest }: Pick<CommandInput, "positionals" | "rest">,
): void {
  const [extra] = [...positionals, ...rest];
  if (!usage.includes(" ") && extra !== undefined) {
    throw new UsageError(`${usage} takes no arguments, but got "${extra}"`);
  }
}
