import { shown } from "./one-line";

/**
 * Words that resemble a known one and mean something else: a 32-bit architecture, or the opposite
 * of offline.
 */
const knownSpellings = ["armel", "armhf", "armv6", "armv7", "online"];

/** What `uname -m` and other tools call the same thing. */
const synonyms = new Map([
  ["x86_64", "amd64"],
  ["aarch64", "arm64"],
  ["master", "control-plane"],
]);

/**
 * The known word that was probably meant: at most two letters are wrong, and less than half of the
 * word, or two are swapped.
 */
export function suggest(word: string, known: readonly string[]): string | undefined {
  if (knownSpellings.includes(word.toLowerCase())) return undefined;
  const same = synonyms.get(word.toLowerCase());
  if (same !== undefined && known.includes(same)) return same;
  // Of two that are as near, the one with the same letters: "amr64" is arm64.
  const letters = (text: string) => [...text.toLowerCase()].sort().join("");
  const differs = (candidate: string) => Number(letters(candidate) !== letters(word));
  const near = known
    // Otherwise, a very long key would be compared with every word.
    .filter(({ length }) => Math.abs(length - word.length) <= 2)
    .map((candidate) => ({ candidate, distance: distance(word, candidate) }))
    .filter(
      ({ candidate, distance: d }) =>
        d <= 2 && (d * 2 < candidate.length || (d === 1 && !differs(candidate))),
    )
    .sort(
      (left, right) =>
        left.distance - right.distance ||
        differs(left.candidate) - differs(right.candidate) ||
        (left.candidate < right.candidate ? -1 : 1),
    );
  return near[0]?.candidate;
}

/** "did you mean roles?", or what there is to choose from if nothing is similar. */
export function didYouMean(word: string, known: readonly string[]): string {
  const meant = suggest(word, known);
  if (meant !== undefined) return `did you mean ${shown(meant)}?`;
  const choices = [...known].sort().map(shown);
  if (choices.length <= 1)
    return choices.length === 0 ? "none is defined yet" : `write ${choices[0]}`;
  return `write one of ${choices.join(", ")}`;
}

/**
 * Number of typing errors between two words: letters missing, added or changed, or two neighbours
 * swapped (optimal string alignment distance). Case is ignored.
 */
function distance(left: string, right: string): number {
  const [a, b] = [left.toLowerCase(), right.toLowerCase()];
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const substitution = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = swapped ? before[j - 2]! + 1 : Infinity;
      next.push(Math.min(next[j - 1]! + 1, row[j]! + 1, substitution, swap));
    }
    before = row;
    row = next;
  }
  return row[b.length]!;
}

/**
 * The command line that runs one of Croft's subcommands. @param args its arguments, as one string
 */
export function command(name: string, args = ""): string {
  return `npx croft ${name} ${args}`.trimEnd();
}

/** The command that leads out of the loss of a host, in backticks. */
export const replaceCommand = (host: string): string =>
  `\`${command("host", `replace ${host} USER@ADDRESS`)}\``;
