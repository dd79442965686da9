import { topLevel } from "#provider/grpc/detailed-diff";

/** A resource that a preview must show, and nothing else. */
export interface Row {
  /** Type token, since several resources of one host have the same name. */
  readonly kind: string;
  readonly name: string;
  /** Property paths that differ; empty for a resource that is created again. */
  readonly fields: readonly string[];
  /** @default "update" */
  readonly op?: "create";
}

/** One thing that somebody changes by hand, and the resources that must show it. */
export interface Tampering {
  readonly title: string;
  /** A host, or "workstation" for commands that run there. */
  readonly host: string;
  readonly command: string;
  /**
   * The changed resource first. There are others only if one fact of the machine belongs to several
   * resources.
   */
  readonly rows: readonly [Row, ...Row[]];
  /** What the repaired machine says. @default the empty preview is the proof */
  readonly proof?: { readonly command: string; readonly prints: string };
  /**
   * What it stops or changes entirely, so that no other change inside it would be visible.
   * @default only its resources
   */
  readonly stops?: string;
  /** What has to run for the change to be visible. */
  readonly inside?: string;
  /** The preview's line about what changes in a release. */
  readonly summary?: string;
  /** Why it needs a round of its own. */
  readonly alone?: string;
  /**
   * For what Croft shows but must not repair: the message of the refusal, and what the person then
   * does.
   */
  readonly refused?: { readonly message: RegExp; readonly undo: string };
  /**
   * For a resource that waits until something is healthy: the command that heals it while `up`
   * waits.
   */
  readonly heals?: string;
}

/** Prints the file that a unit comes from. Debian 12's systemd leaves out `/usr`. */
export const fileOfUnit = (unit: string): string =>
  `readlink -f "$(systemctl show -p FragmentPath --value ${unit})"`;

/** An updated resource, which most cases have exactly one of. */
export function row(kind: string, name: string, ...fields: readonly string[]): Row {
  return { kind, name, fields };
}

/** A resource that is missing on its machine. */
export function gone(kind: string, name: string): Row {
  return { kind, name, fields: [], op: "create" };
}

/** The inputs that a case makes drift: the properties with which its paths begin. */
export function inputsOf({ rows }: Tampering): { kind: string; input: string }[] {
  return rows.flatMap(({ kind, fields }) =>
    fields.map((path) => ({ kind, input: topLevel(path) })),
  );
}

/** A shell text for the workstation that runs another one on several hosts. */
export const onHosts = (hosts: readonly string[], command: string) =>
  hosts.map((host) => `node dist/lab/main.js shell ${host} -- '${command}'`).join(" && ");

/** Few enough to find the cause of a failed round by eye. */
const mostInOneRound = 12;

/**
 * Groups cases into rounds. In a round, no two cases change the same resource, none is inside what
 * another stops, and cases that must be alone are. Each round is one preview, one `up` and one
 * empty preview.
 */
export function rounds(cases: readonly Tampering[]): Tampering[][] {
  const made: Tampering[][] = [];
  for (const tampering of cases) {
    const fits = made.find(
      (round) =>
        round.length < mostInOneRound && round.every((other) => independent(tampering, other)),
    );
    if (fits === undefined) made.push([tampering]);
    else fits.push(tampering);
  }
  return made;
}

function independent(a: Tampering, b: Tampering): boolean {
  if (a.alone !== undefined || b.alone !== undefined) return false;
  if (a.refused !== undefined || b.refused !== undefined) return false;
  if (a.stops !== undefined && (a.stops === b.inside || a.stops === b.stops)) return false;
  if (b.stops !== undefined && b.stops === a.inside) return false;
  const taken = new Set(a.rows.map(({ kind, name }) => `${kind} ${name}`));
  return !b.rows.some(({ kind, name }) => taken.has(`${kind} ${name}`));
}
