import { UsageError } from "../commands/command-line";
import { command } from "../inventory/suggest";
import { parseCommandLine } from "./command-line";
import { type Command, refuseArguments } from "./commands/command";
import { down } from "./commands/down";
import { env } from "./commands/env";
import { fault } from "./commands/fault";
import { hosts } from "./commands/hosts";
import { rehearse } from "./commands/rehearse";
import { shell } from "./commands/shell";
import { status } from "./commands/status";
import { up } from "./commands/up";
import { stderrProgress } from "./progress";

const COMMANDS: Readonly<Record<string, Command>> = {
  up,
  hosts,
  down,
  status,
  shell,
  env,
  fault,
  rehearse,
};

/** `npm run lab -- COMMAND`: throw-away hosts for a stack's inventory, and the stack on them. */
async function main(args: readonly string[]): Promise<number> {
  const { command: name, ...line } = parseCommandLine(args);
  if (name === "help") {
    process.stdout.write(help());
    return 0;
  }
  const command = COMMANDS[name];
  if (command === undefined) {
    throw new UsageError(`unknown command ${name}`);
  }
  refuseArguments(command, line);
  return command.run({ ...line, progress: stderrProgress() });
}

function help(): string {
  const rows = Object.values(COMMANDS).flatMap(({ usage, summary, verbs = {} }) => [
    `  ${usage.padEnd(26)}${summary}\n`,
    ...Object.entries(verbs).map(([verb, does]) => `    ${verb.padEnd(32)}${does}\n`),
  ]);
  const option = `  ${"--stack NAME".padEnd(26)}the stack whose inventory to use; lab by default\n`;
  const variable = `  ${"CROFT_LAB_DEBIAN=trixie".padEnd(26)}before the command: new hosts have Debian 13, not 12\n`;
  const online =
    "  CROFT_LAB_PODS_ONLINE=true  before the command: pods may connect to the internet\n";
  return `${command("lab", "[COMMAND]")}\n\n${rows.join("")}\n${option}${variable}${online}`;
}

main(process.argv.slice(2)).then(
  (code) => {
    process.exitCode = code;
  },
  (error: unknown) => {
    const mistake = error instanceof UsageError;
    process.stderr.write(`lab: ${error instanceof Error ? error.message : String(error)}\n`);
    process.stderr.write(mistake ? `\n${help()}` : "");
    process.exitCode = mistake ? 2 : 1;
  },
);
