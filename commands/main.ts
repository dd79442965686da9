import { SUBCOMMANDS, TASKS } from "./subcommands";

const groups = Object.entries(TASKS).map(([task, subcommands]) => {
  const rows = Object.entries(subcommands).map(
    ([name, { summary }]) => `  ${name.padEnd(12)}${summary}\n`,
  );
  return `${task}:\n${rows.join("")}`;
});
const usage = `npx croft COMMAND [ARGUMENT...]

${groups.join("\n")}
\`npx croft COMMAND --help\` describes a command, and \`npx croft --version\` prints Croft's version.
--stack is optional if the project has only one stack, or one is selected by \`pulumi stack select\` or PULUMI_STACK.
`;

/**
 * A connection to a host or an SSH agent that has stopped answering would keep the process alive.
 * Its output is flushed first.
 */
function exitSoon(): void {
  const exit = () => void setTimeout(() => process.exit(), 2000).unref();
  process.stdout.write("", () => process.stderr.write("", exit));
}

/** The command `croft`. */
async function main([name = "--help", ...args]: readonly string[]): Promise<void> {
  if (["--help", "-h", "help"].includes(name)) return void process.stdout.write(usage);
  if (name === "--version") {
    const { croftVersion } = await import("../inventory/croft-version.js");
    return void process.stdout.write(`${croftVersion()}\n`);
  }
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (subcommand === undefined) {
    process.stderr.write(`croft: unknown command ${name}\n\n${usage}`);
    process.exitCode = 2;
    return;
  }
  if ("load" in subcommand) {
    const { runCommand } = await import("./run.js");
    process.exitCode = await runCommand(name, await subcommand.load(), args);
    return exitSoon();
  }
  process.argv.splice(2, Infinity, ...(subcommand.args ?? []), ...args);
  await subcommand.start();
}

void main(process.argv.slice(2));
