import { parseArgs } from "node:util";
import { command, missingStack } from "../inventory/command";
import { absolutePath } from "../inventory/schema/texts";

/** What the command line asks for. */
export interface Order {
  readonly stack: string;
  /** @default absent: list the backups of all hosts */
  readonly host?: string;
  /** File or folder to bring back, absolute. @default absent: list the host's backups */
  readonly path?: string;
  /** Beginning of the time of the backup to take it from, as listed. @default absent: the newest */
  readonly at?: string;
  /** Folder to put it into. @default absent: where it was */
  readonly to?: string;
  /** The cluster is to be brought back, and not files. */
  readonly cluster: boolean;
  /** Nobody is asked. */
  readonly yes: boolean;
}

/** An invalid command line. */
export class UsageError extends Error {}

export const usage = `${command("restore", "--stack STACK [HOST [PATH [--to FOLDER]]] [--cluster] [--at TIME] [--yes]")}

Lists the backups of the stack's hosts, or of one, or brings back a file or folder of a host. Before it changes anything,
it says what will be overwritten, and asks.

${command("restore", "state --stack STACK [--at TIME]")}

Writes Pulumi's state of the stack, which \`${command("backup", "state")}\` has kept, into a folder of this project.

  --cluster    bring back the Kubernetes cluster, as it was when its last snapshot was taken
  --at TIME    from the last backup of this time, like 2026-11-30; the newest if this is missing
  --to FOLDER  into this folder of the host, and not to where it was
  --yes        do not ask; for scripts`;

/** @param args words after the program's name; @throws UsageError */
export function parseOrder(args: readonly string[]): Order {
  const { values, positionals } = parsed(args);
  const { stack, at, to, cluster = false, yes = false } = values;
  const [host, path, ...more] = positionals;
  if (stack === undefined) throw new UsageError(missingStack());
  if (more.length > 0) throw new UsageError(`${more.join(" ")}: name one path at a time`);
  for (const folder of [path, to])
    if (folder !== undefined && !absolutePath.safeParse(folder).success)
      throw new UsageError(`${folder} is not an absolute path; write one like /etc/nginx`);
  if (cluster && host !== undefined)
    throw new UsageError("--cluster is about no single host; leave out " + positionals.join(" "));
  if (path === undefined && (to ?? (cluster || host === "state" ? undefined : at)) !== undefined)
    throw new UsageError("--at and --to are about a path, and none is named");
  return {
    stack,
    ...(host !== undefined && { host }),
    ...(path !== undefined && { path }),
    ...(at !== undefined && { at }),
    ...(to !== undefined && { to }),
    cluster,
    yes,
  };
}

function parsed(args: readonly string[]) {
  const text = { type: "string" } as const;
  const flag = { type: "boolean" } as const;
  const options = { stack: text, at: text, to: text, cluster: flag, yes: flag } as const;
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
