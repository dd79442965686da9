import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * Variables that a script begins with, in capitals, each with one value in all scripts. A list is
 * separated by blanks. Data are not constants: they are passed as `vars` of a Script.
 */
type Constants = Readonly<Record<string, string | number | readonly string[]>>;

/** A function, or a line of variables. */
interface Definition {
  /** "ask" for a function, "$socket" for a variable. */
  readonly names: readonly string[];
  readonly text: string;
  /** Every token that may name another definition. A false match only makes the script longer. */
  readonly uses: readonly string[];
}

/** Variables in capitals that are not constants: those of the environment, and awk's. */
const GIVEN = ["$CROFT_WORK", "$HOME", "$IFS", "$NF", "$PATH", "$PPID", "$PWD"];

/**
 * Scripts from a file of shell functions beside a module, and from those that it includes with
 * `. ./PATH`.
 * @param folder the module's `__dirname`
 * @returns the text that runs a command, usually one function. It has only the functions and
 * constants that the command reaches by their names, so a large file makes no read longer.
 * @throws Error if a file has more than definitions, a name is defined twice, or a function or
 * constant is missing
 */
export function shellScripts(
  folder: string,
  name: string,
  constants: Constants = {},
): (command: string) => string {
  const path = join(folder, name);
  const all = [...assignments(constants), ...definitionsIn(path)];
  const byName = new Map<string, Definition>();
  for (const definition of all)
    for (const name of definition.names) {
      if (byName.has(name)) throw new Error(`${path}: ${name} is defined twice`);
      byName.set(name, definition);
    }
  return (command) => {
    if (/^\w+$/.test(command) && !byName.has(command))
      throw new Error(`${path}: there is no function ${command}`);
    const reached = new Set(usesOf(command));
    for (const reference of reached) {
      if (/^\$[A-Z_]+$/.test(reference) && !byName.has(reference) && !GIVEN.includes(reference))
        throw new Error(`${path}: ${command} needs the constant ${reference}`);
      for (const next of byName.get(reference)?.uses ?? []) reached.add(next);
    }
    const needed = all.filter(({ names }) => names.some((name) => reached.has(name)));
    return `${needed.map(({ text }) => text).join("")}${command}\n`;
  };
}

/** The whole text of a file beside a module, as for a script that is stored on a host. */
export function shellFile(folder: string, name: string, constants: Constants = {}): string {
  const lines = assignments(constants).map(({ text }) => text);
  return lines.join("") + readFileSync(join(folder, name), "utf8");
}

/** Quotes a value as one POSIX shell word. */
export function quote(value: string): string {
  return `'${value.replaceAll("'", `'\\''`)}'`;
}

function assignments(constants: Constants): Definition[] {
  return Object.entries(constants).map(([name, value]) => ({
    names: [`$${name}`],
    text: `${name}=${quote([value].flat().join(" "))}\n`,
    uses: [],
  }));
}

/**
 * By path. A library that is included more than once thus yields the same definitions each time.
 */
const parsed = new Map<string, ReadonlySet<Definition>>();

/** A function of several lines, which ends with a bracket in the first column, or else one line. */
const PIECE = /^\w+\(\) [{(]\n[^]*?^[})]$|^.+$/gm;

function definitionsIn(path: string): ReadonlySet<Definition> {
  const known = parsed.get(path);
  if (known !== undefined) return known;
  const found = new Set<Definition>();
  for (const [piece] of readFileSync(path, "utf8").matchAll(PIECE)) {
    const text = `${piece}\n`;
    if (piece.startsWith(". ")) {
      for (const definition of definitionsIn(join(dirname(path), piece.slice(2))))
        found.add(definition);
    } else if (/^\w+\(\) [^]*[})]$/.test(piece)) {
      found.add({ names: piece.split("(", 1), text, uses: usesOf(piece) });
    } else if (/^(\w+=[\w/:.-]*( |$))+$/.test(piece)) {
      found.add({
        names: piece.split(" ").map((assignment) => `$${assignment.split("=")[0]}`),
        text,
        uses: [],
      });
    } else if (!piece.startsWith("#")) {
      throw new Error(`${path}: put this into a function: ${piece}`);
    }
  }
  parsed.set(path, found);
  return found;
}

/** Its variables, and its tokens that are not part of a path, an option or an assignment. */
function usesOf(text: string): string[] {
  const code = text.replace(/^ *#.*/gm, "");
  const identifiers = code.match(/(?<![\w$/.{-])\w+(?![\w=/.-])/g) ?? [];
  const variables = code.match(/(?<=\$|\$\{#?)\w+/g) ?? [];
  const inArithmetic = code.match(/\$\(\(.*\)\)/g)?.flatMap((sum) => sum.match(/\w+/g) ?? []) ?? [];
  return [...identifiers, ...[...variables, ...inArithmetic].map((name) => `$${name}`)];
}
