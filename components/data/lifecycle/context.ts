import type { Site } from "#inventory/site";
import type { Session } from "#provider/kind";

/** What work on the data of a site needs. */
export interface DataContext {
  readonly site: Site;
  readonly session: Session;
  /** Prints a line for the user. */
  readonly say: (line: string) => void;
}
