import { rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Architecture } from "#inventory/site";
import type { Progress } from "../../progress";
import { cacheEntry } from "../../toolchain/cache-entry";
import { sha256OfTexts } from "../../toolchain/hash";
import { debianSources } from "../../twin/debian-sources";
import { run } from "../../twin/run";
import { stableTar } from "../tar";
import { packages, release } from "./rootfs";

/** The packages are only unpacked, since their scripts cannot run on this workstation. */
const unpacking = (architecture: Architecture, root: string) => [
  "--variant=extract",
  `--architectures=${architecture}`,
  `--include=${[...packages, "base-files", "coreutils", "dash"].join(",")}`,
  "--format=directory",
  release,
  root,
  "-",
];

/** What the scripts of the package iptables would have linked. */
const links = ["iptables", "ip6tables"].flatMap((name) =>
  ["", "-save", "-restore"].map((verb) => `usr/sbin/${name}${verb}`),
);

const excluded = ["dev", ...["doc", "man", "locale", "info"].map((name) => `usr/share/${name}`)];

/** Hash of everything that {@link ensureForeignRootfs} depends on. */
export const foreignRootfsKey = (architecture: Architecture): string =>
  sha256OfTexts(...unpacking(architecture, ""), ...links, ...excluded);

/**
 * Tar of a Debian root file system with network tools for a foreign architecture, from the cache or
 * built now.
 * @throws Error with the end of mmdebstrap's output
 */
export async function ensureForeignRootfs(
  architecture: Architecture,
  progress: Progress,
): Promise<string> {
  const key = foreignRootfsKey(architecture);
  const { folder } = await cacheEntry(`network-tools-${architecture}`, key, async (fresh) => {
    progress(`unpacking Debian's network tools for ${architecture}`);
    const root = join(fresh, "root");
    const input = debianSources(release);
    await run("mmdebstrap", unpacking(architecture, root), { input, timeoutSeconds: 900 });
    for (const link of links) symlinkSync("xtables-nft-multi", join(root, link));
    await stableTar(
      root,
      join(fresh, "root.tar"),
      ...excluded.map((path) => `--exclude=./${path}`),
    );
    rmSync(root, { recursive: true });
  });
  return join(folder, "root.tar");
}
