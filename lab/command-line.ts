import { existsSync } from "node:fs";
import { join } from "node:path";
import { UsageError } from "../commands/command-line";
import { stacksOf } from "../inventory/project";
import { projectRoot } from "./paths";

/** A parsed command line. */
export interface CommandLine {
  readonly command: string;
  readonly stack: string;
  readonly positionals: readonly string[];
  /** Arguments after `--`. */
  readonly rest: readonly string[];
}

/**
 * @param args the command-line arguments
 * @param usual the default command
 * @throws UsageError naming the invalid argument
 */
export function parseCommandLine(
  args: readonly string[],
  usual = "up",
  env: NodeJS.ProcessEnv = process.env,
): CommandLine {
  // npm has consumed the option. The remaining arguments would act on another stack.
  if (env["npm_config_stack"] !== undefined) {
    throw new UsageError("write `--` before `--stack`, so that npm passes it on");
  }
  const end = args.indexOf("--");
  const own = end === -1 ? [...args] : args.slice(0, end);
  const rest = end === -1 ? [] : args.slice(end + 1);
  const stacks = stacksOf(projectRoot());
  let stack =
    stacks.length === 1 && !existsSync(join(projectRoot(), "stacks/lab.yaml")) ? stacks[0]! : "lab";
  const positionals: string[] = [];
  while (own.length > 0) {
    const arg = own.shift() ?? "";
    const [option, joined] = arg.split(/=(.*)/s);
    if (option === "--stack") {
      stack = joined ?? own.shift() ?? "";
      // It becomes part of container, network and folder names.
      if (!/^[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?$/.test(stack)) {
        throw new UsageError("--stack takes a name of lower-case letters, digits and dashes");
      }
    } else if (arg === "-h" || arg === "--help") {
      positionals.unshift("help");
    } else if (arg.startsWith("-")) {
      throw new UsageError(`unknown option ${arg}`);
    } else {
      positionals.push(arg);
    }
  }
  const [command = usual, ...others] = positionals;
  return { command, stack, positionals: others, rest };
}
