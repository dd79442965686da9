import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../../lab/paths";
import type { Progress } from "../../lab/progress";
import { type CondaPackage, unpackCondaPackage } from "../../lab/toolchain/conda-forge";
import { servers as controlPlane } from "../../lab/toolchain/releases";
import { ensureToolchain, ensureTools, ensureWireguardGo } from "../../lab/toolchain/toolchain";
import { installPackages, isInstalled } from "../../lab/toolchain/workstation";
import { run } from "../../lab/twin/run";
import { ensureNtfy } from "../support/ntfy";
import { ensurePostgres } from "../support/postgres";
import { ensureS3Server } from "../support/s3-server";
import { serversFolder } from "../support/toolchain";

/** One thing that the tests need. It throws if it cannot be had on this machine. */
export type SetupStep = readonly [what: string, work: (progress: Progress) => Promise<unknown>];

/** From PyPI, since Debian has no package. It goes into the cache, so that it needs no root. */
const RUFF = "0.17.5";
const ruffFolder = join(cacheFolder(), `ruff-${RUFF}`);
export const ruff = join(ruffFolder, "bin", "ruff");

/** Likewise, so that every machine checks with the same version. */
const MYPY = "2.5.0";
export const mypyFolder = join(cacheFolder(), `mypy-${MYPY}`);

/** Debian has no package. */
const actionlintPackage: CondaPackage = {
  name: "actionlint",
  version: "1.7.12",
  build: "h8bc977c_0",
  sha256: "1fff5ee0d83045ef90104ca83f52b4c44feb4ab2036fc7903fe9733f50721209",
};
const actionlintFolder = join(cacheFolder(), `actionlint-${actionlintPackage.version}`);
export const actionlint = join(actionlintFolder, "bin", "actionlint");

/** Unpacked from Debian's package, whose installation would start a server. */
export const promtool = join(cacheFolder(), "promtool");

/** Debian's packages, by a binary of each. */
const forLint = { git: "git", shellcheck: "shellcheck", pip3: "python3-pip", zstd: "zstd" };
const forTests = {
  sshd: "openssh-server",
  ssh: "openssh-client",
  git: "git",
  python3: "python3",
  rsync: "rsync",
  sudo: "sudo",
  nft: "nftables",
  ip: "iproute2",
  borg: "borgbackup",
  rclone: "rclone",
  inadyn: "inadyn",
  curl: "curl",
  gcc: "gcc",
  openssl: "openssl",
  ps: "procps",
  iptables: "iptables",
  zstd: "zstd",
  "docker-registry": "docker-registry",
  "prometheus-alertmanager": "prometheus-alertmanager",
  aiosmtpd: "python3-aiosmtpd",
};

const servers = {
  inadyn: "inadyn.service",
  "openssh-server": "ssh.service",
  "docker-registry": "docker-registry.service",
  "prometheus-alertmanager": "prometheus-alertmanager.service",
};

export async function ensurePackages(
  packages: Readonly<Record<string, string>>,
  progress: Progress,
): Promise<void> {
  const missing = Object.entries(packages).flatMap(([binary, name]) =>
    isInstalled(binary) ? [] : name,
  );
  await installPackages(missing, progress);
  // The tests start servers of their own on the loopback interface. The packages' would open this
  // machine to the network.
  for (const [name, unit] of Object.entries(servers))
    if (missing.includes(name))
      await run("sh", ["-c", `systemctl disable --now ${unit}`], { allowFailure: true });
}

async function ensureFromPypi(
  name: string,
  version: string,
  folder: string,
  progress: Progress,
): Promise<void> {
  if (existsSync(join(folder, "bin", name))) return;
  progress(`installing ${name} ${version}`);
  await run(
    "pip3",
    ["install", "--quiet", "--upgrade", "--target", folder, `${name}==${version}`],
    {
      timeoutSeconds: 600,
    },
  );
}

async function ensureActionlint(): Promise<void> {
  if (process.platform !== "linux" || process.arch !== "x64")
    throw new Error("the pinned build is for Linux on amd64");
  if (existsSync(actionlint)) return;
  await unpackCondaPackage(actionlintPackage, `${actionlintFolder}.new`);
  renameSync(`${actionlintFolder}.new`, actionlintFolder);
}

async function ensurePromtool(progress: Progress): Promise<void> {
  if (existsSync(promtool)) return;
  progress("unpacking promtool");
  const unpack = `folder=$(mktemp -d); trap 'rm -r "$folder"' EXIT; cd "$folder"
    apt-get -q download prometheus; dpkg-deb -x prometheus_*.deb .; install -D usr/bin/promtool "$0"`;
  await run("sh", ["-ec", unpack, promtool], { timeoutSeconds: 600 });
}

export const lintSetup: readonly SetupStep[] = [
  ["the linters' packages", (progress) => ensurePackages(forLint, progress)],
  ["ruff", (progress) => ensureFromPypi("ruff", RUFF, ruffFolder, progress)],
  ["mypy", (progress) => ensureFromPypi("mypy", MYPY, mypyFolder, progress)],
  ["actionlint", ensureActionlint],
];

export const testSetup: readonly SetupStep[] = [
  ["the tests' packages", (progress) => ensurePackages(forTests, progress)],
  ["wireguard-go", ensureWireguardGo],
  ["promtool", ensurePromtool],
  ["an S3 server", ensureS3Server],
  ["ntfy", ensureNtfy],
  ["PostgreSQL", ensurePostgres],
  ["Pulumi, helm and kubectl", (progress) => ensureToolchain(progress)],
  [
    "kubeadm, etcd and Kubernetes' control plane",
    (progress) => ensureTools(controlPlane, serversFolder, progress),
  ],
];
