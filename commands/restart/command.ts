import { command } from "../../inventory/suggest";
import { oneRelease, parseStackLine } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { restart, type RestartArgs } from "./restart";

const usage = `${command("restart", "RELEASE [--stack STACK]")}

Stops all pods of a release, starts new ones, and waits until they are ready. The release is unavailable in between.
If a backup or another operation on the release is running, it waits for that first. Scheduled jobs are left alone.`;

export const restartCommand: Command<RestartArgs> = {
  usage,
  unattended: true,
  parse(line) {
    const { stack, positionals } = parseStackLine(line, {});
    return { stack, release: oneRelease(positionals) };
  },
  work: onSite(restart),
};
