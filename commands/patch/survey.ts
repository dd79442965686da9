import type { Host } from "../../inventory/site";
import type { Answer } from "../../provider/kind";
import { linesOf } from "./scripts";

export interface Update {
  readonly name: string;
  /** @default absent: another update brings this package along */
  readonly from?: string;
  readonly to: string;
}

/** What there is to do on a host. */
export interface Survey {
  readonly host: Host;
  readonly updates: readonly Update[];
  /** Packages with a newer version that are held, or that apt keeps back. */
  readonly staying: readonly string[];
  /** Why it has to restart, now or after the updates. Empty: no reason is known yet. */
  readonly restart: readonly string[];
  /** Why a package list could not be read. @default absent: all were */
  readonly stale?: string;
  /**
   * An earlier run has not finished its turn, before which these things were degraded.
   * @default absent: none has begun
   */
  readonly unfinished?: readonly string[];
}

/** @param facts of `survey_updates` */
export function parseSurvey(host: Host, facts: Answer["facts"]): Survey {
  const { updates, staying, restart, demanding, stale, note } = facts;
  return {
    host,
    updates: linesOf(updates).map((line) => {
      const [name = "", from = "", to = ""] = line.split(" ");
      return { name, ...(from !== "-" && { from }), to };
    }),
    staying: linesOf(staying),
    restart: [...linesOf(restart), ...(demanding ? [`for ${linesOf(demanding).join(" ")}`] : [])],
    ...(stale !== undefined && { stale }),
    ...(note !== undefined && { unfinished: linesOf(note) }),
  };
}

/** For apt, which brings the new packages along by itself. */
export function wantedOf({ updates }: Survey): string {
  return updates.flatMap(({ name, from, to }) => (from ? [`${name}=${to}`] : [])).join(" ");
}
