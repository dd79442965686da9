import { differences, shownInputs } from "./difference";
import { topLevel } from "./grpc/detailed-diff";
import type { DiffKind } from "./grpc/handlers";
import type { OnChange, Properties } from "./kind";
import { sha256 } from "./text";

type OnChangeByInput = Readonly<Record<string, OnChange>>;

/** How the explanations begin. */
export const originTexts = {
  drift: "the machine has drifted",
  declaration: "the declaration has changed",
  unfinished: "left over from an unfinished run",
  missing: "missing on the machine",
};

interface Applied {
  readonly inputs: Properties;
  /** Inputs that are not in the state yet. */
  readonly added: ReadonlySet<string>;
  readonly digest: string;
}

/**
 * Distinguishes drift from a changed declaration. A preview compares the live inputs with the
 * declared ones; the inputs that were last applied say which of the two has changed. The engine
 * passes them to Read but not to Diff, so they are remembered here, in the one process that serves
 * a run.
 *
 * A run that did not finish leaves in the state what the machine had then, drift included. So each
 * resource has an output with a digest of what was really applied. If the declaration matches it,
 * every difference is drift. If neither the declaration nor the state's inputs do, the difference
 * is attributed to neither side. Storing the inputs themselves as an output would show as another
 * difference and store each secret twice.
 */
export class DriftOrigins {
  private readonly read = new Map<string, Applied>();
  /** By resource, the explanations given since it was read. */
  private readonly reported = new Map<string, ReadonlySet<string>>();

  /**
   * An input that a newer version of the kind has added is not in the state yet. It counts as
   * applied with the machine's value, since nothing else is known.
   *
   * @param inputs in the state: those that were last applied, unless a run did not finish since
   * @param live as the machine has them; none if the object is gone
   * @param digest of the inputs that were applied; without one, the state's inputs are trusted
   * @returns the digest of what counts as applied from now on
   */
  remember(
    urn: string,
    onChange: OnChangeByInput,
    inputs: Properties,
    live: Properties = {},
    digest = appliedDigest(onChange, inputs),
  ): string {
    const finished = digest === appliedDigest(onChange, inputs);
    const complete = finished ? { ...live, ...inputs } : inputs;
    const added = new Set(Object.keys(complete).filter((input) => inputs[input] === undefined));
    const applied = {
      inputs: complete,
      added,
      digest: finished ? appliedDigest(onChange, complete) : digest,
    };
    this.read.set(urn, applied);
    this.reported.delete(urn);
    return applied.digest;
  }

  /**
   * Whether this declaration is the one that was last applied, so that every difference from it is
   * drift.
   * @returns false for a resource that was not read in this run: it is new
   */
  isApplied(urn: string, onChange: OnChangeByInput, declared: Properties): boolean {
    return this.read.get(urn)?.digest === appliedDigest(onChange, declared);
  }

  /**
   * Whether the last read may have missed something that is declared and exists. It only looked for
   * the state's inputs, and an unfinished run leaves there what the machine had then, for example a
   * list without a package that was missing.
   * @param diffs between the live inputs and the declared ones
   */
  mayHaveMissed(
    urn: string,
    onChange: OnChangeByInput,
    declared: Properties,
    diffs: ReadonlyMap<string, DiffKind>,
  ): boolean {
    const applied = this.read.get(urn);
    return (
      applied !== undefined &&
      !isFinished(applied, onChange) &&
      differences(onChange, applied.inputs, declared).size > 0 &&
      diffs.size > 0 &&
      // Only the state knows what has to be removed.
      [...diffs.values()].every((kind) => kind === "add" || kind === "update")
    );
  }

  /**
   * Says which of the differing paths have drifted and which were changed in the declaration.
   * Includes no values, since the engine does not mask secrets in these messages. Gives each
   * explanation once per read: the engine calls Diff right after the read, with the state's inputs,
   * and again with the declared ones.
   * @returns nothing for a resource that was not read in this run
   */
  explain(
    urn: string,
    onChange: OnChangeByInput,
    live: Properties,
    declared: Properties,
    paths: readonly string[],
  ): string[] {
    const applied = this.read.get(urn);
    if (applied === undefined) return [];
    const reported = this.reported.get(urn);
    this.reported.set(urn, reported ?? new Set());
    // The first Diff is against the state's inputs, which after an unfinished run may never have
    // been declared.
    if (reported === undefined && !isFinished(applied, onChange)) return [];
    // The Diff right after a read lacks inputs that are new in this version, which is no
    // difference.
    const relevant = paths.filter((path) => {
      const input = topLevel(path);
      return declared[input] !== undefined || !applied.added.has(input);
    });
    if (relevant.length === 0) return [];
    const messages = this.explanations(applied, onChange, live, declared, relevant);
    this.reported.set(urn, new Set([...(reported ?? []), ...messages]));
    return messages.filter((message) => !reported?.has(message));
  }

  private explanations(
    applied: Applied,
    onChange: OnChangeByInput,
    live: Properties,
    declared: Properties,
    paths: readonly string[],
  ): string[] {
    if (!isFinished(applied, onChange)) {
      const isUnchanged = applied.digest === appliedDigest(onChange, declared);
      return [`${isUnchanged ? originTexts.drift : originTexts.unfinished}: ${paths.join(", ")}`];
    }
    const drifted = [...differences(onChange, applied.inputs, live).keys()];
    const redeclared = [...differences(onChange, applied.inputs, declared).keys()];
    const among = (those: readonly string[]) =>
      paths.filter((path) => those.some((other) => related(path, other)));
    return [
      [originTexts.drift, among(drifted)] as const,
      [originTexts.declaration, among(redeclared)] as const,
    ].flatMap(([cause, where]) => (where.length === 0 ? [] : [`${cause}: ${where.join(", ")}`]));
  }
}

/**
 * The paths that an explanation attributes to drift or to an unfinished run; none for any other
 * message.
 */
export function driftedPaths(message: string): string[] {
  const cause = [originTexts.drift, originTexts.unfinished].find((text) =>
    message.startsWith(`${text}: `),
  );
  return cause === undefined ? [] : message.slice(`${cause}: `.length).trim().split(", ");
}

function isFinished({ digest, inputs }: Applied, onChange: OnChangeByInput): boolean {
  return digest === appliedDigest(onChange, inputs);
}

/**
 * Identifies the inputs that were applied. Covers all inputs whose differences are shown, in any
 * order of keys.
 */
export function appliedDigest(onChange: OnChangeByInput, inputs: Properties): string {
  const text = JSON.stringify(sorted(shownInputs(onChange, inputs)));
  return sha256(text).slice(0, 16);
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).filter(
    ([, inner]) => inner !== null && inner !== undefined,
  );
  return Object.fromEntries(
    entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, inner]) => [key, sorted(inner)]),
  );
}

/**
 * The same property, or one part of the other: an emptied list differs in each item that it had.
 */
export function related(left: string, right: string): boolean {
  return left === right || within(left, right) || within(right, left);
}

function within(inner: string, outer: string): boolean {
  return inner.startsWith(outer) && /^[.[]/.test(inner.slice(outer.length));
}
