import { UsageError } from "../../commands/command-line";
import { runAttached } from "../twin/run";
import { sshArguments } from "../twin/ssh";
import { Twin } from "../twin/twin";
import type { Command } from "./command";

/** Logs in to a host as root, or runs one command there. Returns ssh's exit code. */
export const shell: Command = {
  usage: "shell HOST [-- COMMAND]",
  summary: "log in to a host, or run a command there",
  async run({ stack, positionals, rest }) {
    const [name] = positionals;
    if (name === undefined || positionals.length > 1) {
      throw new UsageError("shell takes one host; a command goes after --");
    }
    const twin = await Twin.existing(stack);
    return runAttached("ssh", [...sshArguments(twin.paths, twin.host(name)), ...rest]);
  },
};
