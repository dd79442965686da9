import { existsSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { osRelease } from "../twin/debian-sources";
import { run } from "../twin/run";
import { withFileLock } from "./file-lock";

/** A binary that the lab calls, and the Debian package that contains it. */
type Need = readonly [binary: string, packageName: string];

/** What every lab needs on a workstation with this Debian release. */
export const needsOn = (codename: string): readonly Need[] => [
  ["dockerd", "docker.io"],
  // Since Debian 13, docker.io only recommends the client.
  ["docker", codename === "bookworm" ? "docker.io" : "docker-cli"],
  ["mmdebstrap", "mmdebstrap"],
  ["ssh", "openssh-client"],
  ["ssh-keygen", "openssh-client"],
  ["flock", "util-linux"],
  ["losetup", "mount"],
  ["ip", "iproute2"],
  ["iptables", "iptables"],
  ["nft", "nftables"],
  ["vde_switch", "vde-switch"],
  ["wirefilter", "vde-wirefilter"],
  ["gcc", "gcc"],
  ["tar", "tar"],
  ["zstd", "zstd"],
  ["pip3", "python3-pip"],
  ["curl", "curl"],
];

/**
 * Files instead of binaries, for linking C statically and for mmdebstrap to verify Debian's
 * archive.
 */
const fileNeeds: readonly (readonly [path: string, packageName: string])[] = [
  ["/usr/include/stdlib.h", "libc6-dev"],
  ["/usr/share/keyrings/debian-archive-keyring.gpg", "debian-archive-keyring"],
];

const folders = (): string[] => [
  ...(process.env["PATH"] ?? "").split(":"),
  "/usr/sbin",
  "/sbin",
  "/usr/bin",
];

/** Packages to install, sorted, for the binaries and files that are missing. */
export function missingPackages(
  hasBinary: (name: string) => boolean,
  hasFile: (path: string) => boolean,
  binaries: readonly Need[],
): readonly string[] {
  const missing = [
    ...binaries.filter(([binary]) => !hasBinary(binary)),
    ...fileNeeds.filter(([path]) => !hasFile(path)),
  ].map(([, packageName]) => packageName);
  return [...new Set(missing)].sort();
}

export const isInstalled = (binary: string): boolean =>
  folders().some((path) => existsSync(`${path}/${binary}`));

/**
 * Installs the packages that the lab needs and the workstation lacks.
 * @param binaries @default those that every lab needs
 */
export async function ensureWorkstation(
  progress: Progress,
  binaries: readonly Need[] = needsOn(osRelease("VERSION_CODENAME")),
): Promise<void> {
  await installPackages(missingPackages(isInstalled, existsSync, binaries), progress);
}

/** @throws Error naming the packages if this is not Debian, or if the user is not root */
export async function installPackages(
  missing: readonly string[],
  progress: Progress,
): Promise<void> {
  if (missing.length === 0) return;
  if (!existsSync("/usr/bin/apt-get"))
    throw new Error(
      `these packages are missing, given by their Debian names; install them: ${missing.join(" ")}`,
    );
  if (process.getuid?.() !== 0)
    throw new Error(
      `only root can install packages; run "sudo apt-get install ${missing.join(" ")}"`,
    );
  progress(`installing ${missing.join(", ")}`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  // Waits until another apt, such as unattended upgrades, has released its lock.
  const wait = ["-o", "DPkg::Lock::Timeout=300", "-q", "-y"];
  const install = [...wait, "install", "--no-install-recommends", ...missing];
  // That option does not cover the lock of `update`, for which two labs on a new workstation would
  // compete.
  await withFileLock(join(cacheFolder(), "apt.lock"), async () => {
    await run("apt-get", [...wait, "update"], { env, timeoutSeconds: 300 });
    await run("apt-get", install, { env, timeoutSeconds: 900 });
  });
}
