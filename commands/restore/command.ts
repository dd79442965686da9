import { shown } from "../../inventory/one-line";
import { absolutePath } from "../../inventory/schema/texts";
import { command } from "../../inventory/suggest";
import {
  parseStackLine,
  skipOption,
  skippedIn,
  skipUsage,
  UsageError,
  yesOption,
} from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { fetchCopy, withFetchedCopy } from "./copy";
import { restore, type RestoreArgs } from "./restore";
import { restoreState } from "./state";

const usage = `${command("restore", "[--stack STACK] [HOST [PATH [--to FOLDER]]] [--cluster] [--at TIME] [--yes]")}

Without a PATH, lists the backups of all hosts of the stack, or of HOST. With a PATH, restores that file or folder on HOST.
It shows what will be overwritten, and asks for confirmation before it changes anything.

${command("restore", "--release RELEASE [VOLUME[/PATH] [--to FOLDER]] [--list] [--stack STACK] [--at TIME] [--yes]")}

Restores the volumes of one release while the others keep running. The previous data is kept next to the restored data.
If it is interrupted, run it again. VOLUME, which is a volume's name or its \`path\`, restores only that volume, or one folder
or file of it. With --to, the release keeps running.

${command("restore", "state [--stack STACK] [--at TIME]")}

Fetches the stack's Pulumi state, as the last update or \`${command("backup", "state")}\` has saved it, into restored/STACK in this project.

${command("restore", "--fetch-copy [--stack STACK] [--at TIME] [--yes]")}

Downloads the copy of the backups from the bucket of \`backups.copyTo\`, to a folder beside the site's repositories. If it is
interrupted, run it again.

  --cluster    restore the Kubernetes cluster from its last etcd snapshot
  --at TIME    use the newest backup whose time starts with TIME, like 2026-11-30; by default the newest of all
  --from-copy  read the downloaded copy instead of the site's repositories; the state comes directly from the bucket
  --list       list the files of a release's backup, and restore nothing
  --to FOLDER  restore into this folder instead, on the host that reads the backup
  --yes        do not ask for confirmation; for scripts
${skipUsage}`;

/** @throws UsageError */
export function parseRestore(line: readonly string[]): RestoreArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    at: { type: "string" },
    to: { type: "string" },
    release: { type: "string" },
    list: { type: "boolean" },
    cluster: { type: "boolean" },
    "fetch-copy": { type: "boolean" },
    "from-copy": { type: "boolean" },
    ...skipOption,
    ...yesOption,
  });
  const { at, to, release, cluster = false, yes = false } = values;
  const [host, path, ...more] =
    release === undefined
      ? positionals
      : [undefined, ...positionals.map((positional) => positional.replace(/(?<=.)\/+$/, ""))];
  const ofRelease = (["skip-repository", "list"] as const).find((option) => values[option]);
  if (ofRelease && release === undefined)
    throw new UsageError(
      `--${ofRelease} applies to the backups of a release; add --release RELEASE, or leave it out`,
    );
  const others = [...positionals, ...(cluster ? ["--cluster"] : []), ...(to ? ["--to"] : [])];
  if (values["fetch-copy"]) {
    const rest = [
      ...others,
      ...(release ? ["--release"] : []),
      ...(values["from-copy"] ? ["--from-copy"] : []),
    ];
    if (rest.length > 0)
      throw new UsageError(`--fetch-copy only downloads the copy; leave out ${rest.join(" ")}`);
    return { stack, ...(at !== undefined && { at }), fetchCopy: true, cluster, yes };
  }
  if (release !== undefined && cluster)
    throw new UsageError("--release restores the volumes of one release; leave out --cluster");
  if (values.list && to !== undefined)
    throw new UsageError("--list restores nothing; leave out --to");
  if (release !== undefined && path !== undefined && /^$|\/\/|(^|\/)\.\.?(\/|$)/.test(path))
    throw new UsageError(`${shown(path)} is not a plain path; write one like library/2026/a.jpg`);
  if (more.length > 0) throw new UsageError(`${more.join(" ")}: name one path at a time`);
  for (const folder of [release === undefined ? path : undefined, to])
    if (folder !== undefined && !absolutePath.safeParse(folder).success)
      throw new UsageError(`${folder} is not an absolute path; write one like /etc/nginx`);
  if (cluster && host !== undefined)
    throw new UsageError("--cluster does not take a host; leave out " + positionals.join(" "));
  const needsNoPath = cluster || host === "state" || release !== undefined;
  if (path === undefined && (to ?? (needsNoPath ? undefined : at)) !== undefined)
    throw new UsageError("--at and --to need a path, and none is given");
  return {
    stack,
    ...(host !== undefined && { host }),
    ...(path !== undefined && { path }),
    ...(at !== undefined && { at }),
    ...(to !== undefined && { to }),
    ...(release !== undefined && { release }),
    ...(values["from-copy"] && { fromCopy: true }),
    ...(values.list && { list: true }),
    ...skippedIn(values),
    cluster,
    yes,
  };
}

/** A list, or the state, by which a stack becomes the owner again. */
const onlyReads = ({ path, release, list, cluster, fetchCopy }: RestoreArgs) =>
  list ?? (path === undefined && release === undefined && !cluster && !fetchCopy);

export const restoreCommand: Command<RestoreArgs> = {
  usage,
  parse: parseRestore,
  work: onSite(async (args, context) => {
    if (args.fetchCopy) return fetchCopy(args, context);
    if (args.host === "state" && args.path === undefined) return restoreState(args, context);
    return restore(args, args.fromCopy ? await withFetchedCopy(args.stack, context) : context);
  }, onlyReads),
};
