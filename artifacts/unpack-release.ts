import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import type { Upstream } from "./upstream";

/**
 * Downloads an archive for the workstation, and unpacks it into a temporary folder below `folder`.
 * @param take moves what is needed out of that temporary folder
 * @throws Error if the download fails, or has another hash than the published one
 */
export async function unpackRelease(
  { url, checksum }: { readonly url: string; readonly checksum: string },
  folder: string,
  upstream: Pick<Upstream, "checksum" | "download">,
  take: (work: string) => void,
): Promise<void> {
  const expected = await upstream.checksum(checksum, basename(url));
  mkdirSync(folder, { recursive: true });
  const work = mkdtempSync(join(folder, ".download-"));
  try {
    const file = join(work, basename(url));
    await upstream.download(url, file);
    const actual = createHash("sha256").update(readFileSync(file)).digest("hex");
    if (actual !== expected) throw new Error(`${url} has the SHA-256 ${actual}, not ${expected}`);
    await (await import("tar")).extract({ file, cwd: work });
    take(work);
  } finally {
    rmSync(work, { recursive: true });
  }
}
