import { changedInputs } from "./difference";
import { containsUnknown } from "./grpc/sentinels";
import type { Reader } from "./kind";
import { refusalsOf, type Step, warningsOf } from "./refusal";
import { requiringAnswers } from "./silence";
import { UnreachableError } from "./ssh/errors";

/** What a preview predicts about a step. */
export interface PreviewCheck {
  /** Why the run will refuse it, one sentence each. */
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
  /**
   * What a create will find on a site that was set up by hand or whose state was lost. Absent if
   * nothing exists yet, and for an update, whose object has already been read.
   */
  readonly found?: string | undefined;
}

/**
 * Predicts what it can in one round trip. Nothing is predicted for a resource whose layer below
 * does not exist yet.
 * @throws the error of a host that could not be asked, since it cannot be converged either
 */
export function checkStep(hosts: Reader, step: Step): Promise<PreviewCheck> {
  return requiringAnswers(hosts, async (reader) => {
    const [refusals = [], warnings, found] = await Promise.all([
      unlessMissing(() => refusalsOf(reader, step)),
      warningsOf(reader, step),
      step.verb === "create" ? unlessMissing(() => foundAlready(reader, step)) : undefined,
    ]);
    return { refusals, warnings, found };
  });
}

async function foundAlready(reader: Reader, { kind, declared }: Step): Promise<string | undefined> {
  if (kind.onlyChecks || containsUnknown(declared)) return undefined;
  const live = await kind.read(reader, declared);
  // Kinds of Kubernetes objects report there that they could not look.
  if (live === undefined || live.inputs["comparison"] !== declared["comparison"]) return undefined;
  const changed = changedInputs(kind.onChange, live.inputs, declared);
  const id = kind.id(declared);
  return changed.length === 0
    ? `${id} already exists as declared: will be adopted unchanged`
    : `${id} already exists: will be adopted, changing ${changed.join(", ")}`;
}

/** Whether a message is a `found`. */
export const isAdoption = (message: string) => message.includes(": will be adopted");

async function unlessMissing<T>(read: () => Promise<T>): Promise<T | undefined> {
  return read().catch((error: unknown) => {
    if (error instanceof UnreachableError) throw error;
    return undefined;
  });
}
