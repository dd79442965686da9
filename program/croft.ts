#!/usr/bin/env node
import type { Command } from "../commands/run";

type Subcommand = { readonly summary: string } & (
  | { readonly load: () => Promise<Command<unknown>> }
  | {
      /** Starts a program outside commands/, which reads its arguments from `process.argv`. */
      readonly start: () => Promise<unknown>;
      /** Arguments before the caller's own. @default none */
      readonly words?: readonly string[];
    }
);

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  init: {
    summary: "write the files of a new site",
    load: async () => (await import("../commands/init/command.js")).initCommand,
  },
  lab: {
    summary: "try a site on throw-away hosts",
    start: () => import("../lab/main.js"),
  },
  rehearse: {
    summary: "try a change of the inventory there, and report what it interrupts",
    start: () => import("../lab/main.js"),
    words: ["rehearse"],
  },
  trust: {
    summary: "compare the machines' host keys, and write them into the inventory",
    load: async () => (await import("../commands/trust/command.js")).trustCommand,
  },
  import: {
    summary: "make a release of a Compose file, and copy its data",
    load: async () => (await import("../commands/import/command.js")).importCommand,
  },
  lock: {
    summary: "lock the hashes of everything that hosts download",
    start: () => import("../artifacts/lock-main.js"),
  },
  status: {
    summary: "say what needs you, and how each host and layer is",
    load: async () => (await import("../commands/status/command.js")).statusCommand,
  },
  picture: {
    summary: "draw a site from its inventory",
    load: async () => (await import("../commands/picture/command.js")).pictureCommand,
  },
  backup: {
    summary: "put the state into the backups",
    load: async () => (await import("../commands/backup/command.js")).backupCommand,
  },
  restore: {
    summary: "list backups, and bring back what is in them",
    load: async () => (await import("../commands/restore/command.js")).restoreCommand,
  },
  patch: {
    summary: "install the distribution's updates, and restart one host after another",
    load: async () => (await import("../commands/patch/command.js")).patchCommand,
  },
  power: {
    summary: "switch hosts on and off",
    load: async () => (await import("../commands/power/command.js")).powerCommand,
  },
  maas: {
    summary: "have MaaS install the hosts, and take their roles from its tags",
    load: async () => (await import("../commands/maas/command.js")).maasCommand,
  },
};

const rows = Object.entries(SUBCOMMANDS).map(
  ([name, { summary }]) => `  ${name.padEnd(12)}${summary}\n`,
);
const usage = `npx croft COMMAND [ARGUMENT...]

${rows.join("")}
\`npx croft COMMAND --help\` says more. Previews and changes of real machines are made by pulumi itself.
`;

/** The command `croft`. */
async function main([name = "--help", ...args]: readonly string[]): Promise<void> {
  if (["--help", "-h", "help"].includes(name)) {
    process.stdout.write(usage);
    return;
  }
  const program = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (program === undefined) {
    process.stderr.write(`croft: unknown command ${name}\n\n${usage}`);
    process.exitCode = 2;
    return;
  }
  if ("load" in program) {
    const { runCommand } = await import("../commands/run.js");
    process.exitCode = await runCommand(name, await program.load(), args);
    return;
  }
  process.argv.splice(2, Infinity, ...(program.words ?? []), ...args);
  await program.start();
}

void main(process.argv.slice(2));
