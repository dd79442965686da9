import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { type ArtifactRow, fileName } from "../../artifacts/catalogue";
import { chartOnMirror, chartRow, sha256Of } from "../../artifacts/charts";
import type { LockRow } from "../../artifacts/lock";
import { mirrorPath } from "../../artifacts/resolve";
import type { Upstream } from "../../artifacts/upstream";
import { chartFile, type PublishedChart } from "../../inventory/published-chart";
import { cacheFolder, projectRoot } from "../paths";
import type { Progress } from "../progress";
import { ensureGoBinary, goBinaryKey } from "../toolchain/go-build";
import { goBinary } from "../toolchain/go-binaries";
import { sha256OfFile, sha256OfTexts } from "../toolchain/hash";
import { cephadmExecutable, cephRecipe } from "./images/ceph";
import { stableTar } from "./tar";

/** Folder that the HTTP mirror serves. */
export const httpFolder = (): string => join(cacheFolder(), "mirror", "http");

/** Folder inside an archive where upstream puts the binaries. @default the archive's root */
const archiveFolders: Readonly<Record<string, string>> = { containerd: "bin", buildkit: "bin" };

/** The binary that an archive is needed for, where their names differ. */
const archiveBinaries: Readonly<Record<string, string>> = {
  "victoria-logs": "victoria-logs-prod",
  vlutils: "vlagent-prod",
};

/** The Go binary from which the lab makes a file of the catalogue. */
export const binaryOfFile = (name: string): string => archiveBinaries[name] ?? name;

/** How to make a file locally. */
interface Plan {
  /** Hash of everything it depends on. */
  readonly key: string;
  readonly origin: string;
  make(file: string): Promise<void>;
}

/** What is recorded about a file of the mirror. */
interface FileNote {
  readonly key: string;
  readonly row: LockRow;
  /**
   * Size in bytes and mtime in milliseconds when the file was hashed. While both are unchanged, so
   * is the hash.
   */
  readonly size: number;
  readonly mtimeMs: number;
}

function planFile(row: ArtifactRow, progress: Progress): Plan {
  if (row.name === "cephadm") {
    const { hash, release } = cephRecipe(row.version);
    return {
      key: hash,
      origin: `taken from the package cephadm of Debian ${release}`,
      make: async (file) => writeFileSync(file, await cephadmExecutable(row.version, progress)),
    };
  }
  const binary = goBinary(binaryOfFile(row.name), row.version);
  const inside = archiveFolders[row.name] ?? "";
  return {
    key: sha256OfTexts(row.kind, inside, goBinaryKey(binary, row.architecture)),
    origin: `built from ${binary.origin}`,
    async make(file) {
      const entry = await ensureGoBinary(binary, row.architecture, progress);
      if (row.kind === "binary") return copyFileSync(join(entry.folder, binary.name), file);
      const tree = `${file}.tree`;
      rmSync(tree, { recursive: true, force: true });
      const place = join(tree, inside);
      mkdirSync(place, { recursive: true });
      for (const name of Object.keys(entry.files)) {
        copyFileSync(join(entry.folder, name), join(place, name));
        chmodSync(join(place, name), 0o755);
      }
      await stableTar(tree, file, "--gzip");
      rmSync(tree, { recursive: true });
    },
  };
}

/** Downloads a row's file from upstream and verifies it. @returns whether that succeeded */
async function fetched(
  row: ArtifactRow,
  file: string,
  upstream: Upstream,
  progress: Progress,
): Promise<boolean> {
  if (!(await upstream.answers(row.source))) return false;
  try {
    // Some files are published without a checksum.
    const expected = row.checksum && (await upstream.checksum(row.checksum, fileName(row)));
    progress(`fetching ${row.name} ${row.version}`);
    await upstream.download(row.source, file);
    const actual = await sha256OfFile(file);
    if (expected && actual !== expected)
      throw new Error(`${row.source} has sha256 ${actual}, not ${expected}`);
    return true;
  } catch (error) {
    progress(`${(error as Error).message}; building ${row.name} instead`);
    return false;
  }
}

/**
 * Puts one file into the mirror, unless an intact one is there. A downloaded file is kept; a built
 * one is rebuilt when its sources have changed.
 *
 * @returns its line in the lock file
 */
export async function fillFile(
  row: ArtifactRow,
  upstream: Upstream,
  progress: Progress,
): Promise<LockRow> {
  const path = join(httpFolder(), mirrorPath(row));
  // Beside the folder that is served, not inside it.
  const notes = join(cacheFolder(), "mirror", "notes");
  const { name, version, architecture } = row;
  const note = join(notes, `${name}-${version}-${architecture}.json`);
  const known = existsSync(note) ? (JSON.parse(readFileSync(note, "utf8")) as FileNote) : undefined;
  const stat = statSync(path, { throwIfNoEntry: false });
  const intact = known !== undefined && stat?.size === known.size && stat.mtimeMs === known.mtimeMs;
  const plan = planFile(row, progress);
  if (intact && (known.key === row.source || known.key === plan.key)) return known.row;
  mkdirSync(dirname(path), { recursive: true });
  mkdirSync(notes, { recursive: true });
  const fresh = `${path}.making`;
  let [key, source] = [row.source, row.source];
  if (!(await fetched(row, fresh, upstream, progress))) {
    [key, source] = [plan.key, plan.origin];
    await plan.make(fresh);
  }
  chmodSync(fresh, 0o755);
  const sha256 = await sha256OfFile(fresh);
  renameSync(fresh, path);
  const { size, mtimeMs } = statSync(path);
  const locked: LockRow = { name, version, architecture, source, sha256 };
  writeFileSync(note, JSON.stringify({ key, row: locked, size, mtimeMs } satisfies FileNote));
  return locked;
}

/**
 * Puts a published chart into the mirror, if the project has it. @returns its line in the lock file
 */
export function fillChart(chart: PublishedChart): LockRow[] {
  const file = join(projectRoot(), chartFile(chart));
  if (!existsSync(file)) return [];
  const held = join(httpFolder(), chartOnMirror(chart));
  mkdirSync(dirname(held), { recursive: true });
  copyFileSync(file, held);
  return [{ ...chartRow(chart), sha256: sha256Of(readFileSync(file)) }];
}
