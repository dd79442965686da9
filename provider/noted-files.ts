import { rows, wordAndRest } from "./text";

/**
 * When the files of objects with their own resources (a mesh's peers, a balancer's servers) last
 * changed, by path, in seconds since the epoch.
 *
 * A peer that leaves is undeclared from the start of the run but deleted last, after its host has
 * drained. If the drain fails, the next run finds a peer that nobody declares. It must not cut that
 * peer off, or the host could never drain. It recognises the peer by its file, which is unchanged
 * since the peer was still declared. A peer that somebody adds by hand, even one that left earlier,
 * has no such file, and after a loss of the state no peer has one. The peers' resources in the
 * state are no help: reads come in any order, and `--target` leaves some out. Servers are handled
 * the same way, since they drain before they are removed.
 */
export type NotedFiles = Readonly<Record<string, string>>;

/** Rows of "TIME PATH". */
export function parseStamps(text?: string): NotedFiles {
  return Object.fromEntries(
    rows(text)
      .map(wordAndRest)
      .map(([changed, path]) => [path, changed]),
  );
}

/**
 * Whether a file is unchanged since the last read.
 *
 * @param changed when it last changed; undefined if it does not exist
 * @param before the times that the last read recorded
 */
export function isUntouched(
  path: string,
  changed: string | undefined,
  before: NotedFiles,
): boolean {
  return changed !== undefined && before[path] === changed;
}
