/** Recognises an outdated copy of the state by the hosts' record of the last run. */
import { hostname } from "node:os";
import { printable } from "../../inventory/one-line";
import { projectFolder } from "../../inventory/project";
import type { StackState } from "../stack-state";
import { identityOf, isOwn, machinesIn, type RecordedHost, utcText } from "./owner";
import type { RunRecord } from "./record";

/**
 * The input in which a host's resource keeps a missed run, since a refresh or a failed run makes
 * the state's time newer.
 */
export const missedRunInput = "missedRun";

const stateTimeOf = ({ stateTime, startedAt }: RunRecord) => stateTime ?? startedAt;

/** The host's last run, if the state is its owner's and does not know that run. */
export function missedRun(state: StackState, host: RecordedHost): RunRecord | undefined {
  const { run } = host.record;
  if (run === undefined || !isOwn(state, host)) return undefined;
  const isNoted = machinesIn(state).some(
    ({ inputs }) => inputs?.[missedRunInput] === run.startedAt,
  );
  return isNoted || stateTimeOf(run) > state.time ? run : undefined;
}

const releasesIn = ({ resources }: StackState): string[] =>
  resources.flatMap(({ urn }) => /:ReleaseObjects::releases-([^.]+)$/.exec(urn)?.[1] ?? []).sort();

/** An update that this process belongs to. */
export interface OwnRun {
  readonly stack: string;
  readonly startedAt: string;
  /** The `time` of the state that it began with. */
  readonly formerStateTime: string;
}

/** The record that a run leaves on a host. @param state as the run has left it */
export function nextRecord(
  { stack, startedAt, formerStateTime }: OwnRun,
  state: StackState,
  host: RecordedHost,
): RunRecord {
  const missed = missedRun({ ...state, time: formerStateTime }, host);
  const earlier = isOwn(state, host) ? host.record.run?.overridden : undefined;
  return {
    identity: identityOf(state),
    stack,
    folder: projectFolder(process.cwd()),
    workstation: hostname(),
    startedAt,
    stateTime: state.time,
    releases: releasesIn(state),
    overridden: missed ? stateTimeOf(missed) : earlier,
  };
}

/** The text names no host, so that it is printed once. */
export function describeMissedRun(run: RunRecord, state: StackState): string {
  const hasDiverged = run.overridden !== undefined && run.overridden <= state.time;
  const unknown = run.releases.filter((name) => !releasesIn(state).includes(name));
  const sentences = [
    `this state is older than the site: it does not know the last run, at ${utcText(run.startedAt)} on ${run.workstation}.`,
    ...(unknown.length > 0
      ? [`Releases that only the newer state knows: ${unknown.join(", ")}.`]
      : []),
    hasDiverged
      ? "The state of that run lacked this one's last run too, so decide which of the two to keep."
      : "Update your checkout, and get the newer state with `pulumi stack export` there and `pulumi stack import` here.",
    "To go on with this state, run `pulumi up`: it may undo newer changes, and leaves releases that it does not know " +
      "running unmanaged (docs/concepts/state.md#an-older-state)",
  ];
  return printable(sentences.join(" "));
}
