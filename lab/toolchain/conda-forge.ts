import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Upstream } from "../../artifacts/upstream";
import { run } from "../twin/run";
import { sha256OfFile } from "./hash";

/**
 * One build of a conda-forge package for x86-64 Linux, as `micromamba search NAME --json` lists it.
 */
export interface CondaPackage {
  readonly name: string;
  readonly version: string;
  /** The build string: "h1266ff2_0". */
  readonly build: string;
  /** Of the `.conda` file, in hexadecimal. */
  readonly sha256: string;
}

/**
 * Downloads a package and unpacks its files, such as `bin/traefik`. Dependencies are not installed
 * and no prefix is rewritten, so this suits self-contained binaries only. It needs python3, tar and
 * zstd.
 *
 * @param folder created if it is missing
 * @throws Error if the download fails or has another hash; nothing is unpacked then
 * @see docs.conda.io, "Conda package specification": a zip of two tars, of which pkg-*.tar.zst has
 * the files
 */
export async function unpackCondaPackage(
  { name, version, build, sha256 }: CondaPackage,
  folder: string,
  upstream: Pick<Upstream, "download"> = new Upstream(),
): Promise<void> {
  const stem = `${name}-${version}-${build}`;
  const url = `https://conda.anaconda.org/conda-forge/linux-64/${stem}.conda`;
  const work = mkdtempSync(join(tmpdir(), "croft-conda-"));
  try {
    const file = join(work, "package.zip");
    await upstream.download(url, file);
    const actual = await sha256OfFile(file);
    if (actual !== sha256) throw new Error(`${url} has sha256 ${actual}, not ${sha256}`);
    await run("python3", ["-m", "zipfile", "-e", file, work]);
    mkdirSync(folder, { recursive: true });
    await run("tar", ["--zstd", "-xf", join(work, `pkg-${stem}.tar.zst`), "-C", folder]);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
