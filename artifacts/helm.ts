/**
 * The Helm CLI, with which the workstation renders charts. Pulumi's plugin installs them with its
 * own copy of Helm's library.
 */
import { spawnSync } from "node:child_process";
import { renameSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { unpackRelease } from "./unpack-release";
import type { Upstream } from "./upstream";
import { workstationVersions } from "./versions";

const { helm: version } = workstationVersions;

/**
 * The archive with the CLI, the file with its SHA-256, and the CLI's path in it. The arguments are
 * named as in Node.js.
 */
export function helmRelease(platform: string, processor: string) {
  const target = `${platform}-${processor === "x64" ? "amd64" : processor}`;
  const url = `https://get.helm.sh/helm-v${version}-${target}.tar.gz`;
  return { url, checksum: `${url}.sha256sum`, member: `${target}/helm` };
}

const ownFolder = (env: NodeJS.ProcessEnv) =>
  join(
    env["XDG_CACHE_HOME"] || join(env["HOME"] ?? homedir(), ".cache"),
    "croft",
    `helm-${version}`,
  );

/**
 * The downloaded CLI, or else one on the PATH. It has to be Helm 3 like the plugin's, and 3.13 has
 * added `--dry-run=server`.
 */
export function findHelm(env: NodeJS.ProcessEnv = process.env): string | undefined {
  return [join(ownFolder(env), "helm"), "helm"].find((binary) => {
    const { stdout } = spawnSync(binary, ["version", "--short"], { env });
    return Number(/^v3\.(\d+)/.exec(String(stdout))?.[1]) >= 13;
  });
}

/** @throws Error if the download fails, or has another hash */
export function installHelm(
  env: NodeJS.ProcessEnv,
  upstream: Pick<Upstream, "checksum" | "download">,
): Promise<void> {
  const release = helmRelease(process.platform, process.arch);
  const folder = ownFolder(env);
  return unpackRelease(release, folder, upstream, (work) =>
    renameSync(join(work, release.member), join(folder, "helm")),
  );
}
