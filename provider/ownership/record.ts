/**
 * The record on each host of the stack that owns it, and of that stack's last run. This is a stored
 * format.
 */
import { z } from "zod";
import type { HostAccess } from "../access";
import type { Reader, Session } from "../kind";
import { shellScripts } from "../shell-file";

const recordSchema = z.object({
  /**
   * The `identityOf` the owner's state. Croft 0.5.0 wrote none, and no stack, folder or
   * `stateTime`.
   */
  identity: z.string().optional(),
  stack: z.string().optional(),
  /** The project's, on the workstation. */
  folder: z.string().optional(),
  workstation: z.string(),
  startedAt: z.string(),
  /** The `time` of the state that the run has left. @default `startedAt` */
  stateTime: z.string().optional(),
  releases: z.array(z.string()),
  /**
   * The `stateTime` of the last run that somebody has overridden with a state that did not know it.
   */
  overridden: z.string().optional(),
});
export type RunRecord = z.infer<typeof recordSchema>;

/**
 * Every version of Croft writes this file right after it has checked a host, and removes it last.
 */
export const setUpMark = "/etc/needrestart/conf.d/50-croft.conf";

/** Constants of record.sh, for every script that includes it. */
export const recordConstants = {
  RECORD: "/var/lib/croft/last-run.json",
  SET_UP_MARK: setUpMark,
  RELEASED: '{"released":true}',
};

const script = shellScripts(__dirname, "record.sh", recordConstants);

/** What a host says about its owner. */
export interface HostRecord {
  /** The file's content; "" without one. */
  readonly text: string;
  /** Undefined if the record is missing or damaged, or the host is released. */
  readonly run: RunRecord | undefined;
  /** Whether a stack has set the host up, and not released it. */
  readonly isInUse: boolean;
}

export function parseRecord(text: string, isSetUp: boolean): HostRecord {
  const run = parseRun(text);
  return {
    text,
    run,
    isInUse: run?.identity !== undefined || (isSetUp && text !== recordConstants.RELEASED),
  };
}

function parseRun(text: string): RunRecord | undefined {
  try {
    return recordSchema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

export async function readRecord(reader: Reader, access: HostAccess): Promise<HostRecord> {
  const { facts, stderr } = await reader.probe(access, { text: script("read_record") });
  const text = facts["record"];
  if (text === undefined) throw new Error(`${access.host}: reading its owner: ${stderr.trim()}`);
  return parseRecord(text, facts["set_up"] !== undefined);
}

/** @param former as it was read @throws RemoteError if the host has another by now */
export async function writeRecord(
  session: Session,
  access: HostAccess,
  former: HostRecord,
  run: RunRecord,
): Promise<HostRecord> {
  const record = JSON.stringify(run);
  await session.run(access, {
    text: script("write_record"),
    vars: { former: former.text, record },
  });
  return parseRecord(record, true);
}

/** Lets any stack have the host. */
export async function releaseHost(session: Session, access: HostAccess): Promise<void> {
  await session.run(access, { text: script("release_host") });
}
