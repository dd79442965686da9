/** Values by name. */
export type Variables = ReadonlyMap<string, string>;

/**
 * Marks an unset variable (a "gap") by putting its name between two NULs, since each field treats
 * it differently.
 */
export const unset = (name: string) => `\0${name}\0`;
const gap = /\0([^\0]*)\0/g;

/** The names of the unset variables in a text. */
export const gapsIn = (text: string) => [...text.matchAll(gap)].map(([, name]) => name!);

/** @param fill the replacement for an unset variable @default the empty string, as in Compose */
export function withoutGaps(text: string, fill: (name: string) => string = () => ""): string {
  return text.replace(gap, (_, name: string) => fill(name));
}

/** @see docs.docker.com/reference/compose-file/interpolation */
export function interpolate(text: string, variables: Variables): string {
  const found = /\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)(?:(:?)([-+?])|(?=\})))/i.exec(text);
  if (found === null) return text;
  const [head, bare, braced, colon, operator] = found;
  const [before, after] = [text.slice(0, found.index), text.slice(found.index + head.length)];
  if (braced === undefined) {
    const value = bare === undefined ? "$" : (variables.get(bare) ?? unset(bare));
    return before + value + interpolate(after, variables);
  }
  const end = closingBrace(after);
  if (end === undefined) return before + head + interpolate(after, variables);
  const own = colon ? variables.get(braced) || undefined : variables.get(braced);
  const other = interpolate(after.slice(0, end), variables);
  const fallback = operator === "-" ? other : unset(braced);
  const value = operator !== "+" ? (own ?? fallback) : own === undefined ? "" : other;
  return before + value + interpolate(after.slice(end + 1), variables);
}

function closingBrace(text: string): number | undefined {
  let depth = 1;
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    depth += brace === "{" ? 1 : -1;
    if (depth === 0) return index;
  }
  return undefined;
}

const assignment =
  /^[ \t]*(?:export +)?([\w.-]+)[ \t]*[=:](?:[ \t]*'((?:\\'|[^'])*)'|[ \t]*"((?:\\[^]|[^"\\])*)"|(.*))/gm;
const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", $: "$$" };

/**
 * The variables of an env file.
 * @param outer others that it may reference
 * @param fixed the same, but these win over its own
 * @see docs.docker.com/compose/env-file
 */
export function parseEnv(text: string, outer: Variables, fixed: Variables = new Map()): Variables {
  const own = new Map<string, string>();
  const lines = text.replace(/^\ufeff|\r(?=\n)/g, "");
  for (const [, name, single, double, plain = ""] of lines.matchAll(assignment)) {
    const written =
      double?.replace(/\\([nrt$"\\])/g, (_, sign: string) => escapes[sign] ?? sign) ??
      plain.replace(/\s#.*/, "").trim();
    const known = new Map([...outer, ...own, ...fixed]);
    own.set(name!, single?.replaceAll("\\'", "'") ?? interpolate(written, known));
  }
  return own;
}
