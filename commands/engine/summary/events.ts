/**
 * Turns the events of a preview into steps. The engine replaces secrets before it writes an event.
 */
import type {
  DiagnosticEvent,
  EngineEvent,
  OpType,
  StepEventMetadata,
} from "@pulumi/pulumi/automation";
import { driftedPaths, originTexts, related } from "#provider/drift-origin";
import { sameValue } from "#provider/grpc/detailed-diff";
import type { Properties } from "#provider/kind";
import { isAdoption } from "#provider/preview-check";
import { rows } from "#provider/text";
import { nameIn } from "#provider/urn";

/** What a run would do with one resource. */
export interface Step {
  readonly op: OpType;
  readonly urn: string;
  readonly type: string;
  readonly name: string;
  /** False for a component, which only groups others. */
  readonly isCustom: boolean;
  /** A deletion only removes it from the state. */
  readonly isRetained: boolean;
  /** As declared; the last ones if it is deleted. */
  readonly inputs: Properties;
  /** As it was just read; undefined if it is new. */
  readonly live: Properties | undefined;
  /** The outputs of that read, where other plugins have the live values. */
  readonly outputs: Properties;
  /** The properties that differ. */
  readonly paths: readonly string[];
  /** Those of them that no edit of the declaration explains. */
  readonly drifted: readonly string[];
  /** It is in the state, but no longer on the machine. */
  readonly isMissing: boolean;
  /** What its kind's `inspect` has found. */
  readonly details: readonly string[];
  /** What the provider says if a new resource exists already. */
  readonly adoption: string | undefined;
}

export interface Preview {
  readonly steps: readonly Step[];
  /** The site with its outputs in place of inputs, if what it opens to the internet changes. */
  readonly exposure: Step | undefined;
  /** Without what the steps have. */
  readonly diagnostics: readonly DiagnosticEvent[];
}

/** Reads, and the two halves of a `replace`. */
export const ignored: readonly OpType[] = [
  "refresh",
  "read",
  "create-replacement",
  "delete-replaced",
];

export const pathsOf = ({ detailedDiff, diffs }: StepEventMetadata) =>
  (detailedDiff ? Object.keys(detailedDiff) : [...(diffs ?? [])]).sort();

/**
 * Whether it is a resource of Croft's provider, whose messages of the severity "info" are notes
 * about the step.
 */
export const isOfKind = (step: StepEventMetadata) =>
  step.type.startsWith("croft:") && (step.new ?? step.old)?.custom === true;

/** Whether the summary has anything to say about a step. */
export const isChange = ({ op, isCustom, details }: Step) =>
  isCustom && (op !== "same" || details.length > 0);

/** @param log one event on each line; the last may be cut off if the engine was killed */
export function parsePreview(log: string): Preview {
  const events = rows(log.slice(0, log.lastIndexOf("\n") + 1))
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as EngineEvent);
  const planned = events
    .flatMap(({ resourcePreEvent }) => resourcePreEvent?.metadata ?? [])
    .filter(({ op }) => !ignored.includes(op));
  const finished = events.flatMap(({ resOutputsEvent }) => resOutputsEvent?.metadata ?? []);
  const refreshed = new Map(
    finished.filter(({ op }) => op === "refresh").map((read) => [read.urn, pathsOf(read)]),
  );
  const ofKinds = new Map<string, string[]>(planned.filter(isOfKind).map(({ urn }) => [urn, []]));
  const diagnostics: DiagnosticEvent[] = [];
  for (const { diagnosticEvent: diagnostic } of events) {
    if (diagnostic === undefined || !isLasting(diagnostic)) continue;
    const notes = diagnostic.severity === "info" ? ofKinds.get(diagnostic.urn ?? "") : undefined;
    if (notes !== undefined) notes.push(diagnostic.message.trim());
    else if (!isOrigin(diagnostic.message)) diagnostics.push(diagnostic);
  }
  return {
    steps: planned.map((step) => stepOf(step, refreshed.get(step.urn), ofKinds.get(step.urn))),
    exposure: exposureIn(finished),
    diagnostics,
  };
}

/** The SDK's type lacks the severity "debug". */
export const isLasting = ({ ephemeral, severity, message }: DiagnosticEvent) =>
  !ephemeral && (severity as string) !== "debug" && message.trim() !== "";

export const isOrigin = (message: string) =>
  Object.values(originTexts).some((text) => message.startsWith(text));

/**
 * @param refreshed the paths at which the read differs from the state; undefined if it was not read
 * @param notes what Croft's provider has said about it
 */
export function stepOf(
  metadata: StepEventMetadata,
  refreshed?: readonly string[],
  notes: readonly string[] = [],
): Step {
  const { op, urn, type, old } = metadata;
  const state = metadata.new ?? old;
  const paths = pathsOf(metadata);
  // A failed run has written the drift into the state, so the refresh finds none, and only the
  // provider names it.
  const drift = [...(refreshed ?? []), ...notes.flatMap(driftedPaths)];
  return {
    op,
    urn,
    type,
    name: nameIn(urn),
    isCustom: state?.custom === true,
    isRetained: old?.retainOnDelete === true,
    inputs: state?.inputs ?? {},
    live: old?.inputs ?? undefined,
    outputs: old?.outputs ?? {},
    paths,
    drifted: paths.filter((path) => drift.some((other) => related(path, other))),
    isMissing: op === "create" && refreshed !== undefined,
    details: notes.filter((note) => !isOrigin(note) && !isAdoption(note)).flatMap(rows),
    adoption: notes.find(isAdoption),
  };
}

function exposureIn(finished: readonly StepEventMetadata[]): Step | undefined {
  // An earlier event of the site still has its former outputs.
  const site = finished.findLast(
    ({ type, op }) => type === "croft:index:Datacentre" && op !== "refresh",
  );
  const inputs = site?.new?.outputs ?? {};
  const live = site?.old?.outputs ?? {};
  if (site === undefined || sameValue(live["exposure"], inputs["exposure"])) return undefined;
  return { ...stepOf(site), op: "update", inputs, live };
}
