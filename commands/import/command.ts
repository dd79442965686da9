import { labelReason } from "../../inventory/schema/texts";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { type DataArgs, importData } from "./data/data";
import { type FileArgs, importFile } from "./import-file";

const usage = `npx croft import FILE [--stack STACK] [--release NAME] [--env-file FILE] [--from HOST:/FOLDER]
npx croft import --data HOST:/FOLDER RELEASE:/PATH [--stack STACK] [--yes]

The first form converts a Docker Compose file into one release in the inventory, and stores its passwords and tokens as
stack secrets. It lists what it leaves out, and changes no host.

  --release NAME        name of the release; by default that of the Compose project
  --env-file FILE       read this file instead of the .env next to the Compose file
  --from HOST:/FOLDER   folder of the Compose file on the old machine. If HOST is a worker's name or address,
                        the folders outside that one stay where they are

The second form copies a folder from the old machine into the volume mounted at PATH. The release is stopped during the
copy, and a second run copies only what has changed. HOST is any destination that your own ssh accepts. If several
containers have a volume at PATH, write RELEASE/CONTAINER:/PATH.

  --yes                 do not ask before overwriting or removing files in the volume`;

const fileOptions = {
  release: { type: "string" },
  "env-file": { type: "string" },
  from: { type: "string" },
} as const;

function parse(line: readonly string[]): FileArgs | DataArgs {
  const options = { ...fileOptions, ...yesOption, data: { type: "boolean" } } as const;
  const { stack, values, positionals } = parseStackLine(line, options);
  if (values.data) {
    const stray = Object.keys(fileOptions).find((name) => name in values);
    if (stray) throw new UsageError(`--${stray} is for a Compose file, not for --data; remove it`);
    const [from, to, ...more] = positionals;
    if (!from || !to || more.length > 0)
      throw new UsageError(
        "--data needs a folder and a volume; write them like old:/srv/wiki/db wiki:/var/lib/mysql",
      );
    return { stack, from, to, yes: values.yes ?? false };
  }
  const [file, ...more] = positionals;
  if (!file || more.length > 0)
    throw new UsageError("name one Compose file, like docker-compose.yml, or add --data");
  const { release, "env-file": envFile, from } = values;
  const reason = release === undefined ? undefined : labelReason(release);
  if (reason) throw new UsageError(`--release: ${reason}`);
  const [, host, folder] = /^(.+?):(\/.*)$/.exec(from ?? "") ?? [];
  if (from !== undefined && !host)
    throw new UsageError("--from needs a host and a folder; write them like old:/srv/wiki");
  return { stack, file, release, envFile, old: host && folder ? { host, folder } : undefined };
}

/** `npx croft import` */
export const importCommand: Command<FileArgs | DataArgs> = {
  usage,
  parse,
  work: (args, context) =>
    "file" in args ? importFile(args, context) : onSite(importData)(args, context),
};
