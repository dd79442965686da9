import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { twinNasFolder } from "../../inventory/twin/folders";
import { projectRoot, type StackPaths } from "../paths";
import type { Progress } from "../progress";
import { ensureWireguardGo } from "../toolchain/toolchain";
import { grantable } from "./capabilities";
import { ensureDisks, renderDiskTable } from "./disks";
import type { Docker } from "./docker";
import { hostNetworkFiles } from "./firewall-plan";
import { ensureHostKey, ensureWorkstationKey, writeKnownHosts } from "./keys";
import { nasVolumeOf, type TwinHost, type TwinNetwork, type TwinPlan } from "./plan";
import { TWIN_FOLDER } from "./recipe";
import { hostDevices, kernelConfigPath } from "./requirements";
import { hostResolver } from "./resolver";
import { sshArguments } from "./ssh";
import { run } from "./run";

/**
 * Label on everything a stack owns in the Docker daemon. `down` uses it to find what is no longer
 * in the plan.
 */
export const STACK_LABEL = "croft.stack";
/** What a container records about its host, for when the host is no longer in the inventory. */
export const HOST_LABEL = "croft.host";
export const DISKS_LABEL = "croft.disks";
/** Folder of the checkout that created the host, and has its keys and disks. */
export const CHECKOUT_LABEL = "croft.checkout";

/**
 * Creates or starts all hosts of a plan and waits until each answers on SSH with its own key.
 * @param strays hosts that are no longer in the inventory but must stay reachable
 * @returns the hosts' public keys by name
 * @throws Error naming the host that does not come up, with the end of its journal
 */
export async function ensureHosts(
  docker: Docker,
  image: string,
  plan: TwinPlan,
  strays: readonly TwinHost[],
  paths: StackPaths,
  progress: Progress,
): Promise<Map<string, string>> {
  await ensureNetwork(docker, plan);
  const hostKeys = new Map<string, string>();
  for (const host of plan.hosts) {
    hostKeys.set(host.name, (await ensureHostKey(paths, host)).publicKey);
    const state = await containerState(docker, host);
    if (state === undefined) {
      progress(`hosts: creating ${host.name} (${host.address})`);
      for (const volume of [host.varVolume, nasVolumeOf(plan.stack)])
        await docker.run("volume", "create", `--label=${STACK_LABEL}=${plan.stack}`, volume);
      await docker.run(
        ...createArguments(host, plan, image, readFileSync("/proc/self/status", "utf8")),
      );
    }
    if (state !== "running") {
      await startHost(docker, host, paths);
    }
  }
  writeKnownHosts(paths, [...plan.hosts, ...strays]);
  await Promise.all(plan.hosts.map((host) => waitForSsh(docker, host, paths)));
  progress(`hosts: ${plan.hosts.map((host) => host.name).join(", ")} answer on SSH`);
  return hostKeys;
}

/** "running", "exited", "created" ...; undefined when there is no such container. */
export async function containerState(docker: Docker, host: TwinHost): Promise<string | undefined> {
  const answer = await docker.try(
    "container",
    "inspect",
    "--format",
    "{{.State.Status}}",
    host.container,
  );
  return answer.code === 0 ? answer.stdout.trim() : undefined;
}

/**
 * Starts a host that exists but is not running, with the current device numbers of its disks. SSH
 * keys are copied only at the first start, so that later changes to those files survive a power
 * cut.
 */
export async function startHost(docker: Docker, host: TwinHost, paths: StackPaths): Promise<void> {
  const devices = await ensureDisks(host);
  const isNew = (await containerState(docker, host)) === "created";
  const root = mkdtempSync(join(tmpdir(), "croft-host-"));
  try {
    const put = (path: string, content: string | Buffer, mode: number) => {
      const target = join(root, path);
      mkdirSync(join(target, ".."), { recursive: true });
      writeFileSync(target, content);
      chmodSync(target, mode);
    };
    put(`${TWIN_FOLDER}/disks`, renderDiskTable(devices), 0o644);
    put(`${TWIN_FOLDER}/resolv.conf`, hostResolver(), 0o644);
    for (const [path, text] of Object.entries(hostNetworkFiles)) put(path, text, 0o644);
    // The workstation may have booted another kernel since the last start.
    const config = kernelConfigPath();
    if (existsSync(config)) put(config, readFileSync(config), 0o644);
    if (isNew) {
      put(
        `${TWIN_FOLDER}/wireguard-go`,
        readFileSync(await ensureWireguardGo(() => undefined)),
        0o755,
      );
      const hostKey = await ensureHostKey(paths, host);
      const workstation = await ensureWorkstationKey(paths);
      put("/etc/ssh/ssh_host_ed25519_key.pub", `${hostKey.publicKey}\n`, 0o644);
      put("/etc/ssh/ssh_host_ed25519_key", readFileSync(hostKey.path, "utf8"), 0o600);
      put("/root/.ssh/authorized_keys", `${workstation.publicKey}\n`, 0o600);
      chmodSync(join(root, "root"), 0o700);
      chmodSync(join(root, "root/.ssh"), 0o700);
    }
    chmodSync(root, 0o755);
    await docker.run("cp", `${root}/.`, `${host.container}:/`);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
  await docker.run("start", host.container);
  docker.followReboots(host.container);
}

/**
 * Arguments of `docker create` for a host. They come as close to a real machine as possible without
 * privileged mode, which fails if the workstation itself lacks a capability.
 * @param status text of the workstation's /proc/self/status
 */
export function createArguments(
  host: TwinHost,
  plan: TwinPlan,
  image: string,
  status: string,
): string[] {
  return [
    "create",
    `--name=${host.container}`,
    `--hostname=${host.name}`,
    `--label=${STACK_LABEL}=${plan.stack}`,
    `--label=${HOST_LABEL}=${host.name}`,
    `--label=${DISKS_LABEL}=${host.disks.map((disk) => disk.id).join(",")}`,
    `--label=${CHECKOUT_LABEL}=${projectRoot()}`,
    `--network=${plan.network.name}`,
    `--ip=${host.address}`,
    // On a network without IPv6, Docker removes ::1 from the loopback interface; every real machine
    // has it.
    "--sysctl=net.ipv6.conf.lo.disable_ipv6=0",
    ...grantable(status).map((name) => `--cap-add=${name}`),
    "--security-opt=seccomp=unconfined",
    "--security-opt=apparmor=unconfined",
    "--security-opt=systempaths=unconfined",
    // Without it, privileged pods inside the host fail on the devices cgroup.
    "--device-cgroup-rule=a *:* rwm",
    ...hostDevices.map((device) => `--device=${device}`),
    "--cgroupns=private",
    "--tmpfs=/run:exec,mode=755",
    "--tmpfs=/run/lock",
    "--shm-size=1g",
    "--pids-limit=-1",
    // The root is an overlay, and overlays cannot be stacked: container runtimes inside need a
    // plain file system.
    `--volume=${host.varVolume}:/var`,
    `--volume=${nasVolumeOf(plan.stack)}:${twinNasFolder}`,
    "--stop-signal=SIGRTMIN+3", // systemd's signal for an orderly halt
    image,
    `${TWIN_FOLDER}/init`,
  ];
}

async function ensureNetwork(docker: Docker, plan: TwinPlan): Promise<void> {
  const network: TwinNetwork = plan.network;
  if ((await docker.try("network", "inspect", network.name)).code === 0) {
    return;
  }
  await docker.run(
    "network",
    "create",
    `--label=${STACK_LABEL}=${plan.stack}`,
    `--subnet=${network.subnet}`,
    `--gateway=${network.gateway}`,
    `--opt=com.docker.network.bridge.name=${network.bridge}`,
    network.name,
  );
}

/** Waits until a command over SSH succeeds and systemd has finished starting. */
export async function waitForSsh(docker: Docker, host: TwinHost, paths: StackPaths): Promise<void> {
  // is-system-running returns 1 for "degraded", in which a container may remain; what matters is
  // that startup has finished.
  const probe = "systemctl is-system-running --wait >/dev/null; true";
  const deadline = Date.now() + 60_000;
  while (Date.now() < deadline) {
    const answer = await run("ssh", [...sshArguments(paths, host), probe], {
      allowFailure: true,
      timeoutSeconds: 60,
    });
    if (answer.code === 0) {
      return;
    }
    await sleep(300);
  }
  const logs = await docker.try("exec", host.container, "journalctl", "--no-pager", "--lines=30");
  throw new Error(`${host.name} did not answer on SSH within 60 s\n${logs.stdout}${logs.stderr}`);
}
