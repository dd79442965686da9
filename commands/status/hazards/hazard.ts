import type { Host } from "#inventory/site";
import type { Answer } from "#provider/kind";

/** Something that works today and that no preview shows, but that needs a person. */
export interface Hazard {
  /** A host, several ("node1, node2"), or "alerts". */
  readonly subject: string;
  readonly problem: string;
  readonly advice: string;
}

/** A host that has answered, with the facts of hazards.sh. */
export interface Seen {
  readonly host: Host;
  readonly facts: Answer["facts"];
}

export const DAY_MILLISECONDS = 86_400_000;

/** "2031-03-09", in UTC. */
export function dayOf(milliseconds: number): string {
  return new Date(milliseconds).toISOString().slice(0, 10);
}
