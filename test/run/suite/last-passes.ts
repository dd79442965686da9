/** Each file's last pass, which outlives a change of the code and the machine that has run it. */
import { existsSync, readFileSync } from "node:fs";
import { cpus } from "node:os";
import type { SuiteFile } from "./files";
import { type Result, writeJson } from "./results";

export const lastPassesFile = "test/last-passes.json";

export interface Pass {
  readonly commit: string;
  readonly minutes: number;
  readonly processor: string;
}

/** Both are by the file's name. */
export interface LastPasses {
  readonly passes: Readonly<Record<string, Pass>>;
  /** The seed of a sampled file's next run. */
  readonly seeds: Readonly<Record<string, number>>;
}

export const readLastPasses = (path: string): LastPasses =>
  existsSync(path)
    ? (JSON.parse(readFileSync(path, "utf8")) as LastPasses)
    : { passes: {}, seeds: {} };

/** Sorted by name, so that a commit shows only the entries that have changed. */
export function writeLastPasses(path: string, { passes, seeds }: LastPasses): void {
  const sorted = (entries: object) =>
    Object.fromEntries(Object.entries(entries).sort(([left], [right]) => (left < right ? -1 : 1)));
  writeJson(path, { passes: sorted(passes), seeds: sorted(seeds) });
}

export const nextSeed = ({ seeds }: LastPasses, name: string): number => seeds[name] ?? 1;

/**
 * A failure removes the file's pass and keeps its seed. A pass counts only if the whole file has
 * run on committed code, and then the next run has a new seed.
 */
export function withResult(
  before: LastPasses,
  name: string,
  { passed, proves, seconds, seed }: Result,
  processor = processorName(),
): LastPasses {
  const { passes, seeds } = before;
  const withSeed = (step: number) =>
    seed === undefined ? seeds : { ...seeds, [name]: seed + step };
  if (!passed) {
    const others = Object.entries(passes).filter(([other]) => other !== name);
    return { passes: Object.fromEntries(others), seeds: withSeed(0) };
  }
  if (proves === undefined) return before;
  const pass = { commit: proves, minutes: Math.round(seconds / 6) / 10, processor };
  return { passes: { ...passes, [name]: pass }, seeds: withSeed(1) };
}

const processorName = (): string => `${cpus().length} × ${cpus()[0]?.model.trim()}`;

/**
 * The files in groups that have last passed on the same commit, the oldest first. Those without a
 * pass on this history lead.
 * @param history full hashes, the newest first
 */
export function oldestFirst(
  files: readonly SuiteFile[],
  { passes }: LastPasses,
  history: readonly string[],
): SuiteFile[][] {
  const ages = files.map(({ name }) => {
    const pass = passes[name];
    const age = pass ? history.findIndex((hash) => hash.startsWith(pass.commit)) : -1;
    return age < 0 ? history.length : age;
  });
  return [...new Set(ages)]
    .sort((left, right) => right - left)
    .map((age) => files.filter((_, index) => ages[index] === age));
}
