/** @see sdk/go/common/apitype/events.go of Pulumi, whose engine replaces secrets before it writes an event */
import { originTexts, related } from "../../../provider/drift-origin";
import type { Properties } from "../../../provider/kind";
import { rows } from "../../../provider/text";

interface State {
  readonly custom?: boolean;
  readonly retainOnDelete?: boolean;
  readonly inputs?: Properties | null;
  readonly outputs?: Properties | null;
}

interface Metadata {
  readonly op: string;
  readonly urn: string;
  readonly type: string;
  readonly old?: State | null;
  readonly new?: State | null;
  readonly diffs?: readonly string[] | null;
  readonly detailedDiff?: object | null;
}

interface Diagnostic {
  readonly urn?: string;
  readonly message: string;
  readonly severity: string;
  readonly ephemeral?: boolean;
}

interface EngineEvent {
  readonly resourcePreEvent?: { readonly metadata: Metadata };
  readonly resOutputsEvent?: { readonly metadata: Metadata };
  readonly diagnosticEvent?: Diagnostic;
}

/** What a run would do with one resource. */
export interface Step {
  /** The engine's: "same", "create", "update", "replace", "delete" or "import". */
  readonly op: string;
  readonly urn: string;
  readonly type: string;
  readonly name: string;
  /** False for a component, which only groups others. */
  readonly isCustom: boolean;
  /** A deletion only removes it from the state. */
  readonly isRetained: boolean;
  /** As declared; the last ones if it is deleted. */
  readonly inputs: Properties;
  /** As it was just read; empty if it is new. */
  readonly live: Properties;
  /** The properties that differ. */
  readonly paths: readonly string[];
  /** Those of them that no edit of the declaration explains. */
  readonly drifted: readonly string[];
  /** It is in the state, but no longer on the machine. */
  readonly isMissing: boolean;
}

export interface Preview {
  readonly steps: readonly Step[];
  /** Without the explanations that the steps have. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Reads, and the two halves of a `replace`. */
const ignored = ["refresh", "read", "create-replacement", "delete-replaced"];

const pathsOf = ({ detailedDiff, diffs }: Metadata) =>
  (detailedDiff ? Object.keys(detailedDiff) : [...(diffs ?? [])]).sort();

export const nameIn = (urn: string) => urn.split("::").slice(3).join("::");

/** @param log one event on each line; the last may be cut off if the engine was killed */
export function parsePreview(log: string): Preview {
  const events = rows(log.slice(0, log.lastIndexOf("\n") + 1))
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as EngineEvent);
  const diagnostics = events
    .flatMap(({ diagnosticEvent }) => diagnosticEvent ?? [])
    .filter(
      ({ ephemeral, severity, message }) => !ephemeral && severity !== "debug" && message.trim(),
    );
  const refreshed = new Map(
    events
      .flatMap(({ resOutputsEvent }) => resOutputsEvent?.metadata ?? [])
      .filter(({ op }) => op === "refresh")
      .map((step) => [step.urn, pathsOf(step)]),
  );
  const steps = events
    .flatMap(({ resourcePreEvent }) => resourcePreEvent?.metadata ?? [])
    .filter(({ op }) => !ignored.includes(op))
    .map((step): Step => {
      const { op, urn, type, old } = step;
      const [state, paths] = [step.new ?? old, pathsOf(step)];
      // Such a run has written the drift into the state, so the refresh finds none.
      const isUnfinished = diagnostics.some(
        (one) => one.urn === urn && one.message.startsWith(originTexts.unfinished),
      );
      return {
        op,
        urn,
        type,
        name: nameIn(urn),
        isCustom: state?.custom === true,
        isRetained: old?.retainOnDelete === true,
        inputs: state?.inputs ?? {},
        live: { ...old?.outputs, ...old?.inputs },
        paths,
        // A release announces its versions, which also differ from the state after a failed upgrade.
        drifted: paths
          .filter(
            (path) => !type.startsWith("croft:releases:") || !/^(versions|unfinished)/.test(path),
          )
          .filter(
            (path) => isUnfinished || refreshed.get(urn)?.some((other) => related(path, other)),
          ),
        isMissing: op === "create" && refreshed.has(urn),
      };
    });
  const isExplanation = ({ message }: Diagnostic) =>
    Object.values(originTexts).some((text) => message.startsWith(text));
  return { steps, diagnostics: diagnostics.filter((one) => !isExplanation(one)) };
}
