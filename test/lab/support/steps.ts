/** One step of a preview or of an update, as the engine reports it. */
export interface Step {
  readonly op: string;
  /** Type token of the resource. */
  readonly kind: string;
  /** Name of the resource: the last part of its URN. */
  readonly name: string;
  /** Property paths that differ, sorted. */
  readonly fields: readonly string[];
}

/** A step in the form of the engine's JSON. */
export interface ReportedStep {
  readonly op: string;
  readonly urn: string;
  readonly detailedDiff?: Record<string, unknown> | null;
}

/**
 * The last two are the halves of a `replace`, which the event log lists beside it and a preview
 * does not.
 */
const quiet = new Set(["same", "read", "refresh", "create-replacement", "delete-replaced"]);

/**
 * The steps that change something, sorted by name, since the engine's own order differs from run to
 * run.
 */
export function changes(steps: readonly ReportedStep[]): Step[] {
  return steps
    .filter((step) => !quiet.has(step.op))
    .map((step) => ({
      op: step.op,
      ...resourceOf(step.urn),
      fields: Object.keys(step.detailedDiff ?? {}).sort(),
    }))
    .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
}

/**
 * A message of the program or a provider, and the resource that it is about. For one about the
 * whole stack, kind and name are empty.
 */
export interface Remark {
  readonly kind: string;
  readonly name: string;
  readonly text: string;
}

export interface ReportedRemark {
  readonly urn?: string;
  readonly message: string;
}

export function remarks(reported: readonly ReportedRemark[]): Remark[] {
  return reported.map(({ urn = "", message }) => ({
    ...resourceOf(urn),
    text: message.replace(/<\{%.*?%\}>/g, "").trim(),
  }));
}

/** `urn:pulumi:STACK::PROJECT::PARENT$KIND::NAME` */
export function resourceOf(urn: string): { kind: string; name: string } {
  const [, , types = "", ...name] = urn.split("::");
  return { kind: types.split("$").at(-1) ?? "", name: name.join("::") };
}

interface LoggedEvent {
  readonly resOutputsEvent?: { readonly metadata: ReportedStep; readonly planning?: boolean };
  readonly diagnosticEvent?: ReportedRemark & {
    readonly ephemeral?: boolean;
    readonly severity: string;
  };
}

/** What an engine did, from its event log with one JSON document per line. */
export function executed(log: string): {
  readonly steps: Step[];
  readonly remarks: Remark[];
  /** The remarks that have failed the run. */
  readonly errors: Remark[];
} {
  const events = log
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as LoggedEvent);
  const done = events.flatMap(({ resOutputsEvent: e }) =>
    e === undefined || e.planning === true ? [] : [e.metadata],
  );
  const said = events.flatMap(({ diagnosticEvent: e }) =>
    e === undefined || e.ephemeral === true || e.severity === "debug" ? [] : [e],
  );
  // The engine adds a default provider for each version of a plugin, and shows it in neither a
  // preview nor an update.
  const steps = changes(done).filter(
    ({ kind, name }) => !(kind.startsWith("pulumi:providers:") && /^default(_|$)/.test(name)),
  );
  const errors = remarks(said.filter(({ severity }) => severity === "error"));
  return { steps, remarks: remarks(said), errors };
}

/** A step as one line, so that a failed comparison is readable. */
export function lineOf({ op, kind, name, fields }: Step): string {
  return `${op} ${kind} ${name}: ${fields.join(", ")}`;
}

function sortKey({ kind, name, op }: Step): string {
  return `${kind} ${name} ${op}`;
}
