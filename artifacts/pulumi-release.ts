import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { unpackRelease } from "./unpack-release";
import type { Upstream } from "./upstream";
import { workstationVersions } from "./versions";

/**
 * The archive with Pulumi's CLI, and the file with its SHA-256. Pulumi names platforms and
 * processors as Node.js does.
 */
export function pulumiRelease(platform: string, processor: string) {
  const { pulumi: version } = workstationVersions;
  const folder = `https://github.com/pulumi/pulumi/releases/download/v${version}`;
  return {
    url: `${folder}/pulumi-v${version}-${platform}-${processor}.tar.gz`,
    checksum: `${folder}/pulumi-${version}-checksums.txt`,
  };
}

/**
 * Puts the CLI and its language hosts into a folder.
 * @throws Error if the download fails, or has another hash
 */
export async function installPulumi(
  folder: string,
  upstream: Pick<Upstream, "checksum" | "download">,
): Promise<void> {
  await unpackRelease(pulumiRelease(process.platform, process.arch), folder, upstream, (work) => {
    // `pulumi` itself comes last, so an interrupted installation counts as none.
    const others = readdirSync(join(work, "pulumi")).filter((name) => name !== "pulumi");
    for (const name of [...others, "pulumi"])
      renameSync(join(work, "pulumi", name), join(folder, name));
  });
}
