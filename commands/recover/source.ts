import type { BucketFolder } from "../../components/data/backups/live/bucket";
import { shown } from "../../inventory/one-line";
import { UsageError } from "../command-line";
import { type Machine, parseMachine } from "../init/arguments";

/** Where the backups are. */
export type Source =
  | { readonly machine: Machine; readonly folder: string }
  | { readonly repository: string }
  | { readonly bucket: BucketFolder };

export const sourceForms = `  [USER@]ADDRESS:/FOLDER          a machine that has the folder of \`backups.to\`
  ssh://USER@SERVER/FOLDER/HOST   a repository on an external server; this workstation needs Borg
  https://ENDPOINT/BUCKET/SITE    the copy in a bucket; this workstation needs Borg and rclone`;

/** @throws UsageError */
export function parseSource(text: string, region = ""): Source {
  if (/^ssh:\/\/[^/\s]+\/\S/.test(text)) return { repository: text };
  const [, endpoint, path] = /^(https?:\/\/[^/\s]+)\/([^/\s]+\/[^/\s]+)\/?$/.exec(text) ?? [];
  if (endpoint && path) return { bucket: { endpoint, region, path } };
  const [, machine, folder] = /^([^/=,]+):(\/[^/].*)$/.exec(text) ?? [];
  if (machine && folder) return { machine: parseMachine(machine.replace(/[[\]]/g, "")), folder };
  throw new UsageError(
    `${shown(text)} is not a location of backups; write one like me@192.168.1.12:/srv/backups`,
  );
}
