/** The record of the last `pulumi up` on a host, by which a preview recognises an outdated copy of the state. */
import { hostname } from "node:os";
import { z } from "zod";
import type { Reader, Session } from "../../../../provider/kind";
import type { MachineInputs, Run } from "./resource";
import { READ_RUN, REMOVE_RUN, WRITE_RUN } from "./shell";

const recordSchema = z.object({
  startedAt: z.string(),
  releases: z.array(z.string()),
  workstation: z.string(),
  /** When the last run began that somebody has overridden with a state that did not know it. */
  overridden: z.string().optional(),
});
type RunRecord = z.infer<typeof recordSchema>;

/** The state of an older Croft has no `run`. */
type Stated = Pick<MachineInputs, "access"> & Partial<Pick<MachineInputs, "run">>;

async function readRecord(reader: Reader, { access }: Stated): Promise<RunRecord | undefined> {
  const { stdout } = await reader.probe(access, { text: READ_RUN });
  try {
    return recordSchema.parse(JSON.parse(stdout));
  } catch {
    // It is missing or damaged, and the next run writes it.
    return undefined;
  }
}

/** The state is saved first, so it is the newer one after a run that has failed in between, or while the host was offline. */
const isMissed = (record: RunRecord, run: Stated["run"]) =>
  run !== false && record.startedAt > (run?.startedAt ?? "");

/** The text names no host, so that it is printed once. */
export async function olderStateWarnings(reader: Reader, stated: Stated): Promise<string[]> {
  if (stated.run === false) return [];
  const record = await readRecord(reader, stated);
  return record && isMissed(record, stated.run) ? [describeMissed(record, stated.run)] : [];
}

const timeOf = ({ startedAt }: Run) => `${startedAt.slice(0, 19).replace("T", " ")} UTC`;

function describeMissed(record: RunRecord, run: Run | undefined): string {
  const hasDiverged = run !== undefined && record.overridden === run.startedAt;
  const releases = record.releases.filter((name) => !run?.releases.includes(name)).join(", ");
  return [
    `this state is older than the site: the last \`npx croft up\` ran at ${timeOf(record)} on ${record.workstation}, ` +
      (run ? `but this state is from ${timeOf(run)}.` : "and this state does not know it."),
    releases &&
      `${run ? "Releases that only the newer state knows" : "Releases of that run"}: ${releases}.`,
    hasDiverged
      ? "The state of that run lacked this one's last run too, so decide which of the two to keep."
      : "Update your checkout, and get the newer state with `pulumi stack export` there and `pulumi stack import` here.",
    "To go on with this state, run `npx croft up`: it may undo newer changes, and leaves releases that it does not know " +
      "running unmanaged (docs/operating.md#an-older-state)",
  ]
    .filter(Boolean)
    .join(" ");
}

export async function recordRun(
  session: Session,
  olds: Partial<MachineInputs>,
  { access, run }: Stated,
): Promise<void> {
  if (!run || access.offline === true) return;
  try {
    const last = await readRecord(session, { access });
    const overridden = last && isMissed(last, olds.run) ? last.startedAt : last?.overridden;
    const record = JSON.stringify({ ...run, workstation: hostname(), overridden });
    await session.run(access, { text: WRITE_RUN, vars: { record } });
  } catch (error) {
    throw new Error(`recording this run on ${access.host}: ${(error as Error).message}`);
  }
}

/** A host that no longer answers can still be forgotten. A record that stays is older than any later state. */
export async function removeRecord(session: Session, { access, run }: Stated): Promise<void> {
  if (run) await session.run(access, { text: REMOVE_RUN }).catch(() => undefined);
}
