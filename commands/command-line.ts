import { parseArgs, type ParseArgsConfig } from "node:util";
import { didYouMean } from "../inventory/suggest";

/** A person has asked for something that cannot be done. Its message says what to write instead. */
export class UsageError extends Error {}

type Options = NonNullable<ParseArgsConfig["options"]>;

/** For commands that ask before they change something, and that a script may run without being asked. */
export const yesOption = { yes: { type: "boolean" } } as const;

/**
 * The options and the other words of a command line.
 * @param line what follows the command's name @param options all that the command has
 * @throws UsageError
 */
export function parseLine<const Its extends Options>(line: readonly string[], options: Its) {
  const args = [...line];
  refuseOptions(args, options);
  return parseArgs({ args, options, allowPositionals: true });
}

/** The same for a command that needs `--stack`. @param others its other options @throws UsageError */
export function parseStackLine<const Its extends Options>(line: readonly string[], others: Its) {
  const { values, positionals } = parseLine<Its>(line, { ...others, stack: { type: "string" } });
  const { stack } = values as { readonly stack?: string };
  if (!stack) throw new UsageError(missingStack());
  return { stack, values, positionals };
}

/** Node would refuse the same, but would not say what to write instead. */
function refuseOptions(args: string[], options: Options): void {
  const known = Object.keys(options).map((name) => `--${name}`);
  for (const token of parseArgs({ args, options, strict: false, tokens: true }).tokens) {
    if (token.kind !== "option") continue;
    const { name, rawName, value, inlineValue, index } = token;
    if (!known.includes(rawName)) {
      const word = rawName.startsWith("--") ? rawName : args[index]!;
      const advice = known.length === 0 ? "there are no options" : didYouMean(word, known);
      throw new UsageError(`${word} is unknown; ${advice}`);
    }
    if (options[name]!.type === "boolean") {
      if (value !== undefined) throw new UsageError(`${rawName} takes no value`);
    } else if (value === undefined || (!inlineValue && /^-./.test(value)))
      throw new UsageError(`${rawName} needs a value`);
  }
}

/** What to say if a command line names no stack. `npm run` keeps an option before `--` for itself, and leaves a trace. */
export function missingStack(env: NodeJS.ProcessEnv = process.env): string {
  return env["npm_config_stack"] === undefined
    ? "--stack is missing; write it like --stack home"
    : "--stack is missing; it goes after `--`, so that npm passes it on";
}
