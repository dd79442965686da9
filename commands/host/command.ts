import { command } from "../../inventory/suggest";
import {
  parseStackLine,
  skipOption,
  skippedIn,
  skipUsage,
  UsageError,
  yesOption,
} from "../command-line";
import { form, parseMachine } from "../init/arguments";
import type { Command } from "../run";
import { onSite, requireOwnSite } from "../site";
import { type AbortArgs, abortReplacement } from "./abort";
import { type AddArgs, addHost } from "./add";
import type { ReplaceArgs } from "./propose";
import { replaceHosts } from "./replace";

const usage = `${command("host", "replace HOST [USER@]ADDRESS[,DISK...] [HOST [USER@]ADDRESS[,DISK...]]... [--stack STACK] [--yes]")}

Prepares a freshly installed machine, which takes over the name and the roles of HOST, and gets new keys. The volumes and
paths of HOST are restored before their releases start, or copied if the former machine still runs. It shows the age of
each backup, and asks first. The releases start with the versions that their data belong to. If it is interrupted, run it again.

A storage host gives each DISK, a path under /dev/disk/by-id/, to Ceph. Without one, it uses the declared disks if the new
machine has them, and otherwise asks about its empty ones. The command ends when Ceph has all its replicas again.

${command("host", "replace --abort [--stack STACK]")}

Gives up an interrupted replacement, and puts the former machine back to work. This is possible until the inventory names the new one.

${command("host", `add ${form} [--stack STACK] [--yes]`)}

Prepares a machine, writes it into the inventory, and runs \`up\`. Write it as for \`init\`. Without a role, it becomes a worker.

  --yes  do not ask for confirmation. Questions about disks, or doubtful data, backups or versions still need a terminal
${skipUsage}`;

/** @throws UsageError */
export function parseHost(line: readonly string[]): AddArgs | ReplaceArgs | AbortArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    abort: { type: "boolean" },
    ...skipOption,
    ...yesOption,
  });
  const [verb, ...rest] = positionals;
  const { yes = false } = values;
  if (values.abort && verb === "replace") return { stack, abort: true };
  if (values.abort)
    throw new UsageError("only a replacement can be aborted; write `replace --abort`");
  if (verb === "add" && rest.length === 1) return { stack, machine: parseMachine(rest[0]!), yes };
  if (verb === "add") throw new UsageError("name one machine, like me@192.168.1.14");
  if (verb !== "replace") throw new UsageError("write what to do, `replace` or `add`");
  // Only disks may follow an address.
  const hasAttribute = rest.some((argument) => /=|,(?!\/dev\/)/.test(argument));
  if (rest.length === 0 || rest.length % 2 === 1 || hasAttribute)
    throw new UsageError(
      "name the host and then its new machine, like nuc me@192.168.1.13; it keeps its roles",
    );
  const machines = rest.flatMap((name, at) =>
    at % 2 === 0 ? { ...parseMachine(rest[at + 1]!), name } : [],
  );
  const twice = machines.find(
    (machine, at) => machines.findIndex(({ name }) => name === machine.name) !== at,
  );
  if (twice !== undefined)
    throw new UsageError(`${twice.name} is named twice; give it one machine`);
  return { stack, machines, ...skippedIn(values), yes };
}

export const hostCommand: Command<AddArgs | ReplaceArgs | AbortArgs> = {
  usage,
  parse: parseHost,
  async work(args, context) {
    // As under the engine: paths of the lock file and of charts are relative to the project.
    process.chdir(context.project);
    if ("abort" in args) return onSite(abortReplacement)(args, context);
    await requireOwnSite(args.stack, context);
    return "machines" in args ? replaceHosts(args, context) : addHost(args, context);
  },
};
