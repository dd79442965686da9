import { createHash } from "node:crypto";
import { type ArtifactRow, fileName } from "./catalogue";
import { rowKey, type LockRow } from "./lock";
import { Registries } from "./registry";
import { Upstream, withCause } from "./upstream";

/**
 * Result of querying upstream: rows to write, and an error message for each row whose hash could
 * not be fetched.
 */
export interface Learned {
  readonly rows: readonly LockRow[];
  readonly missed: readonly string[];
}

/** The hash that upstream publishes for a row. @throws Error if there is none */
export async function learnHash(
  row: ArtifactRow,
  upstream = new Upstream(),
  registries = new Registries(),
): Promise<string> {
  if (row.kind === "image") return registries.digest(row.source);
  if (row.checksum !== undefined) return upstream.checksum(row.checksum, fileName(row));
  // Published without a checksum, so all we can lock is the hash of what is served today.
  const response = await fetch(row.source, { signal: AbortSignal.timeout(300_000) });
  if (!response.ok) throw new Error(`fetching ${row.source}: HTTP ${response.status}`);
  return createHash("sha256")
    .update(Buffer.from(await response.arrayBuffer()))
    .digest("hex");
}

/**
 * Lock rows for everything that is wanted, and for nothing else. A hash that is already locked is
 * kept and not fetched again: the lock file exists to refuse a version whose bytes change upstream.
 *
 * @param known rows of the current lock file
 * @param fetchHash returns the hash of a row
 */
export async function learn(
  known: readonly LockRow[],
  fetchHash: (row: ArtifactRow) => Promise<string>,
  wanted: readonly ArtifactRow[],
): Promise<Learned> {
  const rows: LockRow[] = [];
  const missed: string[] = [];
  for (const row of wanted) {
    const locked = known.find((k) => rowKey(k) === rowKey(row));
    const { name, version, architecture, source } = row;
    if (locked !== undefined) rows.push(locked);
    else
      try {
        rows.push({ name, version, architecture, source, sha256: await fetchHash(row) });
      } catch (error) {
        missed.push(`${rowKey(row)}: ${withCause(error as Error)}`);
      }
  }
  return { rows, missed };
}
