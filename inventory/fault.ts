import { printable, quoted, shown } from "./one-line";

/** A validation error in an inventory, at the place in the file where it has to be corrected. */
export interface Fault {
  /** As the user named it, so that an editor or terminal can open it. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** From 1. */
  readonly column: number;
  /** Dotted, "hosts.nas.disks[0]"; empty for the file as a whole. */
  readonly path: string;
  /** What is wrong, and what to write instead. */
  readonly reason: string;
}

/** Where a value is: keys of mappings and indices of sequences, from the root. */
export type Path = readonly (string | number)[];

/** The result of a validation. Validators know only paths; files and lines are looked up later. */
export interface Finding {
  readonly path: Path;
  readonly reason: string;
  /** The key that a misspelt one was probably meant to be. It is then not reported as missing. */
  readonly meant?: Path;
  /** It may work on some sites, so the inventory is accepted. @default absent: it is refused */
  readonly warning?: true;
}

/** @returns "hosts.nas.disks[0]"; keys that hold a dot or a bracket are quoted */
export function pathText(path: Path): string {
  return path
    .map((step, position) => {
      if (typeof step === "number") return `[${step}]`;
      const key = /[.[\]]/.test(step) ? quoted(step) : shown(step);
      return position === 0 ? key : `.${key}`;
    })
    .join("");
}

/** One line: `stacks/lab.yaml:14:5 hosts.nas.mesh: 10.66.0.1 is already used by hosts.gw; ...` */
export function renderFault(fault: Fault): string {
  const place = `${fault.file}:${fault.line}:${fault.column}`;
  const path = fault.path === "" ? "" : ` ${fault.path}`;
  return printable(`${place}${path}: ${fault.reason}`);
}

/** In reading order: by file in the order given, then by line, column and reason. */
export function inReadingOrder(faults: readonly Fault[], files: readonly string[]): Fault[] {
  return [...faults].sort(
    (left, right) =>
      files.indexOf(left.file) - files.indexOf(right.file) ||
      left.line - right.line ||
      left.column - right.column ||
      (renderFault(left) < renderFault(right) ? -1 : 1),
  );
}
