import { InitFailedError } from "./grpc/init-failed-error";
import type { Live, Properties } from "./kind";
import type { AnyKind } from "./kinds/registry";
import type { HostSession } from "./ssh/host-session";

/**
 * Runs a step and returns its outputs. If it fails half-way, the error carries what a read then
 * finds: the engine records the part that was created, shows the rest as a difference and can
 * delete the part again.
 */
export async function keepingPart(
  kind: AnyKind,
  session: HostSession,
  inputs: Properties,
  step: () => Promise<Properties | void>,
): Promise<Properties> {
  try {
    return (await step()) ?? {};
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const part = session.signal.aborted ? undefined : await readPart(kind, session, inputs);
    if (part === undefined) {
      throw error;
    }
    throw new InitFailedError(message, {
      id: kind.id(inputs),
      inputs: part.inputs,
      // Matches no inputs: the declared ones have not been applied completely.
      outputs: { ...part.outputs, applied: "" },
      reasons: [message],
      refreshBeforeUpdate: true,
    });
  }
}

/** What to look for after a failed update: also the entries that it was to remove. */
export function withFormer({ entries }: AnyKind, olds: Properties, news: Properties): Properties {
  if (entries === undefined) return news;
  return { ...news, [entries]: { ...(olds[entries] as object), ...(news[entries] as object) } };
}

/**
 * Returns undefined if the read fails too: the first error is the one to show, and the next run
 * adopts what it finds.
 */
async function readPart(
  kind: AnyKind,
  session: HostSession,
  inputs: Properties,
): Promise<Live<Properties> | undefined> {
  try {
    return await kind.read(session, inputs);
  } catch {
    return undefined;
  }
}
