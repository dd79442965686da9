import { parseArgs, type ParseArgsConfig } from "node:util";
import { projectFolder, stacksOf } from "../inventory/project";
import { selectedStack, type Workspace } from "./pulumi-cli";
import { didYouMean } from "../inventory/suggest";
import { UsageError } from "../inventory/usage-error";

export { UsageError };

type Options = NonNullable<ParseArgsConfig["options"]>;

/**
 * For commands that ask for confirmation before they change something, so that scripts can skip the
 * prompt.
 */
export const yesOption = { yes: { type: "boolean" } } as const;

/** For commands that choose a backup of a release. */
export const skipOption = { "skip-repository": { type: "string", multiple: true } } as const;

export const skipUsage =
  "  --skip-repository HOST\n      go on without the backups that this present or former host has made; may be repeated";

export function skippedIn(values: { readonly "skip-repository"?: string[] | undefined }) {
  const skipRepositories = values["skip-repository"];
  return skipRepositories && { skipRepositories };
}

/**
 * Parses a command line into options and positional arguments.
 * @param line the arguments after the command's name @param options all options of the command
 * @throws UsageError
 */
export function parseLine<const Its extends Options>(line: readonly string[], options: Its) {
  const args = [...line];
  refuseOptions(args, options);
  return parseArgs({ args, options, allowPositionals: true });
}

/**
 * Like `parseLine`, for a command that works on a stack. @param others its other options
 * @throws UsageError
 */
export function parseStackLine<const Its extends Options>(line: readonly string[], others: Its) {
  const { values, positionals } = parseLine<Its>(line, { ...others, stack: { type: "string" } });
  const { stack = defaultStack({ project: projectFolder(process.cwd()), env: process.env }) } =
    values as { readonly stack?: string };
  if (!stack) throw new UsageError(missingStack);
  return { stack, values, positionals };
}

/** The stack that is meant without `--stack`: the selected one, or the project's only one. */
export function defaultStack(workspace: Workspace): string | undefined {
  const { project, env } = workspace;
  const stacks = stacksOf(project);
  const name = env["PULUMI_STACK"] || (stacks.length === 1 ? stacks[0] : selectedStack(workspace));
  // Pulumi may qualify it with an organisation and the project.
  return name?.split("/").at(-1);
}

/** The only positional argument of a command that works on one release. @throws UsageError */
export function oneRelease([release, ...more]: readonly string[]): string {
  if (release === undefined) throw new UsageError("name a release, like wiki");
  if (more.length > 0) throw new UsageError(`${more.join(" ")}: name one release at a time`);
  return release;
}

/** Node's parser would reject the same options, but without saying what to write instead. */
function refuseOptions(args: string[], options: Options): void {
  const known = Object.keys(options).map((name) => `--${name}`);
  for (const token of parseArgs({ args, options, strict: false, tokens: true }).tokens) {
    if (token.kind !== "option") continue;
    const { name, rawName, value, inlineValue, index } = token;
    if (!known.includes(rawName)) {
      const typed = rawName.startsWith("--") ? rawName : args[index]!;
      const advice = known.length === 0 ? "there are no options" : didYouMean(typed, known);
      throw new UsageError(`${typed} is unknown; ${advice}`);
    }
    if (options[name]!.type === "boolean") {
      if (value !== undefined) throw new UsageError(`${rawName} takes no value`);
    } else if (value === undefined || (!inlineValue && /^-./.test(value)))
      throw new UsageError(`${rawName} needs a value`);
  }
}

export const missingStack =
  "--stack is missing; write it like --stack home, or run `pulumi stack select home`";
