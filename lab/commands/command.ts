import { UsageError } from "../../commands/command-line";
import type { Progress } from "../progress";

/** Arguments of a command. */
export interface CommandInput {
  readonly stack: string;
  /** Words after the command's name. */
  readonly words: readonly string[];
  /** Words after `--`. */
  readonly rest: readonly string[];
  readonly progress: Progress;
}

/** A command of the lab. */
export interface Command {
  /** The command's own words, for its line in the help. */
  readonly usage: string;
  readonly summary: string;
  /** What each of its verbs does, by the verb's own words. @default absent: it has none */
  readonly verbs?: Readonly<Record<string, string>>;
  /** @returns the exit code */
  run(input: CommandInput): Promise<number>;
}

/** @throws UsageError if there are words although the command's usage is only its name */
export function refuseArguments(
  { usage }: Pick<Command, "usage">,
  { words, rest }: Pick<CommandInput, "words" | "rest">,
): void {
  const [extra] = [...words, ...rest];
  if (!usage.includes(" ") && extra !== undefined) {
    throw new UsageError(`${usage} takes no words, but got "${extra}"`);
  }
}
