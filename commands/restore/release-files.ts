import { posix } from "node:path";
import { size } from "../../components/common/units";
import { chosen } from "../../components/data/recovery/archives";
import { filesOf, openBackup, select } from "../../components/data/recovery/contents";
import { backupsOfRelease } from "../../components/data/recovery/repositories";
import { unpackElsewhere } from "../../components/data/recovery/restore-steps";
import type { SiteContext } from "../site";
import { describeGaps, listDamaged } from "./gaps";
import type { ReleaseArgs } from "./release";

async function open(args: ReleaseArgs, context: SiteContext) {
  const backups = await backupsOfRelease({ name: args.release }, args, context);
  return openBackup(chosen(args.release, backups, args.at), context);
}

/** Prints the files of a release's backup. @throws UsageError */
export async function listFiles(args: ReleaseArgs, context: SiteContext): Promise<boolean> {
  const backup = await open(args, context);
  context.say(`The backup of ${backup.time} has:`);
  for (const volume of args.path === undefined
    ? backup.volumes.map(({ name }) => name)
    : [args.path])
    for (const { bytes, time, path } of await filesOf(
      await select(backup, volume, context),
      context,
    ))
      context.say(
        `${size(bytes).padStart(8)}  ${time}  ${/\p{Cc}/u.test(path) ? JSON.stringify(path) : path}`,
      );
  return true;
}

/**
 * Copies a part of a backup into a folder. This needs no cluster, and replaces nothing.
 * @throws UsageError
 */
export async function restoreElsewhere(
  args: ReleaseArgs & { path: string; to: string },
  context: SiteContext,
): Promise<boolean> {
  const { say } = context;
  const backup = await open(args, context);
  const selection = await select(backup, args.path, context);
  const target = `${args.to}/${posix.basename(args.path)}`;
  for (const line of backup.description) say(line);
  const copied = { ...selection, ...(await unpackElsewhere(selection, target, context)) };
  listDamaged(copied, context);
  if (copied.damaged?.includes(copied.selected)) {
    say(`${args.path} is not restored; --at takes an earlier backup.`);
    return false;
  }
  const gaps = describeGaps([copied]);
  const but = gaps === undefined ? "" : `, but ${gaps}`;
  say(`${args.path} of ${backup.time} is restored to ${selection.by.host.name}:${target}${but}.`);
  return gaps === undefined;
}
