import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, test } from "vitest";
import { cacheFolder } from "../../lab/paths";
import { promtool } from "../run/setup";
import { ntfyBinary } from "./ntfy";
import { postgresFolder, postgresMajors } from "./postgres";
import { s3ServerBinary } from "./s3-server";
import { cachedTool } from "./toolchain";

const succeeds = (command: string, ...args: string[]) => spawnSync(command, args).status === 0;

const isRoot = () => process.getuid?.() === 0;

const areCached = (...tools: string[]) => tools.every((name) => cachedTool(name) !== undefined);

/** Any block device of this machine. */
export const blockDevice = (): string | undefined =>
  readdirSync("/dev")
    .map((name) => join("/dev", name))
    .find((path) => lstatSync(path).isBlockDevice());

/** What tests may need of the machine: its description after "needs", and whether it is there. */
const prerequisites = {
  root: ["root", isRoot],
  sshd: ["root and openssh-server", () => isRoot() && existsSync("/usr/sbin/sshd")],
  sudo: ["sudo", () => existsSync("/usr/bin/sudo") && existsSync("/etc/sudoers")],
  git: ["git", () => succeeds("git", "--version")],
  go: ["Go", () => succeeds("go", "version")],
  python: ["python3", () => succeeds("python3", "--version")],
  openssl: ["openssl", () => succeeds("openssl", "version")],
  ssh: ["openssh-client", () => succeeds("ssh", "-V")],
  dpkg: ["dpkg", () => existsSync("/usr/bin/dpkg")],
  zstd: ["zstd", () => succeeds("zstd", "--version")],
  borg: ["borgbackup", () => succeeds("borg", "-V")],
  rclone: ["rclone", () => succeeds("rclone", "version")],
  inadyn: ["inadyn", () => existsSync("/usr/bin/inadyn")],
  s3Server: ["an rclone that serves S3", () => existsSync(s3ServerBinary)],
  ntfy: ["ntfy", () => existsSync(ntfyBinary)],
  postgres: ["PostgreSQL 14 and 18", () => postgresMajors.map(postgresFolder).every(existsSync)],
  rsync: ["rsync", () => succeeds("rsync", "--version")],
  registry: ["docker-registry", () => succeeds("docker-registry", "--version")],
  alertmanager: [
    "prometheus-alertmanager and python3-aiosmtpd",
    () => succeeds("prometheus-alertmanager", "--version") && succeeds("aiosmtpd", "--version"),
  ],
  nft: ["root and nftables", () => succeeds("unshare", "--net", "/usr/sbin/nft", "list", "chains")],
  namespaces: [
    "the right to create namespaces",
    () => succeeds("unshare", "--mount", "--net", "true"),
  ],
  blockDevice: ["a block device in /dev", () => blockDevice() !== undefined],
  noSystemd: ["a machine that does not run systemd", () => !existsSync("/run/systemd/system")],
  engine: ["the Pulumi CLI", () => existsSync(join(cacheFolder(), "bin", "pulumi"))],
  helm: ["helm", () => areCached("helm")],
  promtool: ["promtool", () => existsSync(promtool)],
  kubeadm: ["kubeadm", () => areCached("kubeadm")],
  controlPlane: [
    "helm, etcd and Kubernetes' control plane binaries",
    () => areCached("etcd", "kube-apiserver", "kube-controller-manager", "helm"),
  ],
} satisfies Record<string, readonly [string, () => boolean]>;

/**
 * The condition for `runIf`. For each prerequisite that is missing, it adds a skipped test with the
 * title "needs: ...", from which test/run/skipped-reporter.mts takes the reason.
 */
export function has(...names: readonly (keyof typeof prerequisites)[]): boolean {
  const missing = names.map((name) => prerequisites[name]).filter(([, isThere]) => !isThere());
  for (const [description] of missing) test.skip(`needs: ${description}`, () => undefined);
  return missing.length === 0;
}

/** Skips all tests of the file unless the machine has these. */
export function needs(...names: readonly (keyof typeof prerequisites)[]): void {
  if (!has(...names)) beforeEach(({ skip }) => skip());
}
