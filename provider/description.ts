/**
 * How a resource says what a step does. Previews group these descriptions, and the provider uses
 * them for progress and errors.
 */
import { nameIn } from "./urn";

export type Operation = "create" | "update" | "delete";

/** One step of one resource. In a preview, any input may be unknown or secret. */
export interface Change<I> {
  readonly op: Operation;
  /** A replacement is described twice: as a `delete`, and as a `create` that has `live`. */
  readonly isReplacement: boolean;
  /** The name of the resource. */
  readonly name: string;
  /** As declared, or the last ones if it is deleted. */
  readonly inputs: I;
  /** As they were just read; undefined for a new resource. */
  readonly live: I | undefined;
  /** The properties that differ. An update may have none. */
  readonly paths: readonly string[];
  /** Those of them that no edit of the declaration explains. */
  readonly drifted: readonly string[];
  /** What the read's `inspect` has found. */
  readonly details: readonly string[];
}

/** What a change belongs to. */
export type Subject = { readonly host: string } | { readonly release: string };

/** One thing that a step does. It must not quote a value that may be a secret. */
export interface Description {
  /** @default absent: the resource's layer */
  readonly subject?: Subject | undefined;
  /** In the imperative: "restart", "stop checking". */
  readonly verb: string;
  /** "croft-dns.service" */
  readonly object: string;
  /**
   * Whether it destroys data, or lets somebody reach what they could not. It is then always shown.
   * @default absent: neither
   */
  readonly effect?: "destroys" | "exposes" | undefined;
  /** Clauses that say it more exactly, and are shown in its place. @default absent: none */
  readonly details?: readonly string[];
  /** The subject itself comes and goes with this resource. @default false */
  readonly isSubject?: boolean;
  /** It accompanies others, and is shown only if its subject has no other. @default false */
  readonly isMinor?: boolean;
  /**
   * The edited inputs would add nothing. Otherwise they follow the first description of an update.
   * @default false
   */
  readonly isComplete?: boolean;
}

/** @param urn of the resource, whose layer may describe it better than its type does */
export type Describers = (urn: string) => Describer<Record<string, unknown>>;

/**
 * Every kind is one. A layer has others for the resources that it takes from plugins or from lower
 * layers.
 */
export interface Describer<I> {
  /** Pure. The first description is of the step as a whole. */
  describe(change: Change<I>): Description | readonly Description[];
  /** Inputs that only serve Croft's bookkeeping, and that no message names. @default none */
  readonly internal?: readonly (keyof I)[];
  /**
   * How a line about drift names the property at these keys; undefined leaves the line out.
   * @default the type's name and the path
   */
  driftLabel?(inputs: I, keys: readonly string[]): string | undefined;
}

/** The subject of a resource that is on one host. */
export const onHost = ({ host }: { readonly host: string }): Subject => ({ host });

/** What is known of a step before the engine has compared its inputs. */
export interface EarlyStep extends Pick<Change<Record<string, unknown>>, "inputs" | "live"> {
  readonly op: Operation | "replace";
  readonly urn: string;
}

/**
 * The descriptions of a step. Only their subjects and effects are exact, which follow from the
 * inputs alone.
 * @param warn is told if there are none because of an error, which must not stop a run
 */
export function describeEarly(
  { op, urn, inputs, live }: EarlyStep,
  describers: Describers,
  warn: (text: string) => void,
): Description[] {
  const isReplacement = op === "replace";
  const change = { isReplacement, name: nameIn(urn), live, paths: [], drifted: [], details: [] };
  try {
    return (isReplacement ? (["delete", "create"] as const) : [op]).flatMap((half) =>
      describers(urn).describe({ ...change, op: half, inputs: half === "delete" ? live! : inputs }),
    );
  } catch (error) {
    warn(
      `Croft cannot tell whether ${change.name} destroys data or exposes something: ${String(error)}`,
    );
    return [];
  }
}

export const effectLabels = { destroys: "DESTROYS DATA", exposes: "EXPOSES" };

/** A warning for each description that has an effect: "EXPOSES: open port 22 (release git)". */
export function effectWarnings(descriptions: readonly Description[]): string[] {
  return descriptions.flatMap(({ effect, subject, verb, object }) => {
    if (effect === undefined) return [];
    const where = Object.entries(subject ?? {}).map(([noun, name]) => ` (${noun} ${name})`);
    return `${effectLabels[effect]}: ${verb} ${object}${where.join("")}`;
  });
}

/** A step as one sentence without a full stop: "write /etc/hosts on nas". */
export function sentenceOf<I>(describer: Describer<I>, op: Operation, inputs: I): string {
  const live = op === "create" ? undefined : inputs;
  const nothing = { isReplacement: false, name: "", paths: [], drifted: [], details: [] };
  const { subject, verb, object } = [
    describer.describe({ ...nothing, op, inputs, live }),
  ].flat()[0]!;
  const host = subject && "host" in subject ? subject.host : undefined;
  const needsHost = host !== undefined && !object.split(/[ ,:]/).includes(host);
  return needsHost ? `${verb} ${object} on ${host}` : `${verb} ${object}`;
}
