import { run } from "../twin/run";

/**
 * Writes a reproducible tar of a folder: sorted, no owners, no times. Its bytes depend only on
 * names, modes and content.
 * @param options further options for GNU tar, e.g. "--gzip"
 */
export async function stableTar(
  folder: string,
  tar: string,
  ...options: readonly string[]
): Promise<void> {
  const stable = ["--sort=name", "--mtime=@0", "--owner=0", "--group=0", "--numeric-owner"];
  // Otherwise gzip writes the time into its header.
  const env = { ...process.env, GZIP: "-n" };
  await run("tar", [...stable, "--format=gnu", ...options, "-cf", tar, "-C", folder, "."], { env });
}
