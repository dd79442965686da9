/**
 * The rule for root's work on data: it follows no symbolic link that an application can have made.
 */
import { quote, shellFile } from "#provider/shell-file";

/** The arguments of `confine` in croft_lifecycle/confine.py. */
export interface Confinement {
  /** What the command works on. A link as the last name is followed only before a slash. */
  readonly paths: readonly string[];
  /** From volumes/writable.ts. */
  readonly writable: readonly string[];
  /** @default true */
  readonly may_refuse?: boolean;
}

/** Shell text that runs the command after it under that rule. */
export function confining(confinement: Confinement): string {
  if (confinement.writable.length === 0) return "";
  const source = shellFile(__dirname, "croft_lifecycle/confine.py");
  return `python3 -ISc ${quote(source)} ${quote(JSON.stringify(confinement))} `;
}
