import { sentenceOf } from "./description";
import { containsUnknown } from "./grpc/sentinels";
import type { Properties, Reader } from "./kind";
import type { AnyKind } from "./kinds/registry";

/** A resource that is about to be created or updated. */
export interface Step {
  readonly kind: AnyKind;
  readonly verb: "create" | "update";
  readonly declared: Properties;
  /** Inputs as last read; absent for a resource that is to be created. */
  readonly live?: Properties;
}

/**
 * Why a step is impossible, one sentence each; empty if it is possible. While some inputs are
 * unknown, the kind can compare the others but cannot query a host.
 */
export async function refusalsOf(
  reader: Reader,
  { kind, declared, live }: Step,
): Promise<readonly string[]> {
  const usable = containsUnknown(declared) ? noHosts : reader;
  return (await kind.refuse?.(usable, declared, live)) ?? [];
}

/** What the user should know before a step; empty if the kind cannot find out. */
export async function warningsOf(
  reader: Reader,
  { kind, declared, live }: Step,
): Promise<readonly string[]> {
  const usable = containsUnknown(declared) ? noHosts : reader;
  return (await kind.warn?.(usable, declared, live).catch(() => [])) ?? [];
}

/** @throws Error with every refusal, if there is any */
export function requireNone(refusals: readonly string[], { kind, verb, declared }: Step): void {
  if (refusals.length > 0)
    throw new Error(`cannot ${sentenceOf(kind, verb, declared)}: ${refusals.join("\n")}`);
}

const unknown = () => Promise.reject(new Error("cannot query a host while inputs are unknown"));
const noHosts: Reader = { probe: unknown };
