import { spawn } from "node:child_process";
import { existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { cgroupHierarchies, removeAbandonedCgroups } from "./cgroups";
import { run } from "./run";

/** Runtime files of our own daemon, which must not survive a reboot. */
const RUN_FOLDER = "/run/croft-lab";
const SOCKET = join(RUN_FOLDER, "docker.sock");
const EXEC_ROOT = join(RUN_FOLDER, "exec");
const PID_FILE = join(RUN_FOLDER, "dockerd.pid");

/** How to reach a Docker daemon: the environment that its client needs. */
export interface Daemon {
  readonly env: Readonly<Record<string, string>>;
}

/**
 * The daemon that answers, or undefined; starts none. Ours comes first, since the lab's hosts run
 * there once it exists.
 */
export async function findDaemon(): Promise<Daemon | undefined> {
  for (const env of [{ DOCKER_HOST: `unix://${SOCKET}` }, {}]) {
    const answer = await run("docker", ["info", "--format", "{{.ServerVersion}}"], {
      env: { ...process.env, ...env },
      allowFailure: true,
      timeoutSeconds: 20,
    });
    if (answer.code === 0 && answer.stdout.trim() !== "") {
      return { env };
    }
  }
  return undefined;
}

/**
 * The Docker daemon that answers, or else our own `dockerd`, started now. Its data, exec root,
 * socket and pid file are separate from those of a system-wide daemon.
 * @throws Error with the end of the daemon's log if it does not start
 */
export async function ensureDaemon(progress: Progress): Promise<Daemon> {
  const found = await findDaemon();
  if (found) {
    return found;
  }
  if (process.getuid?.() !== 0) {
    throw new Error("no Docker daemon answers, and only root can start one");
  }
  await sweepRemains();
  const log = join(cacheFolder(), "docker.log");
  mkdirSync(RUN_FOLDER, { recursive: true });
  mkdirSync(cacheFolder(), { recursive: true });
  const out = openSync(log, "w");
  progress("docker: no daemon answers; starting the lab's own");
  const child = spawn("dockerd", daemonArguments(), {
    detached: true,
    // It serves other labs too, and may outlive a temporary folder of its caller.
    env: { ...process.env, TMPDIR: "/tmp" },
    stdio: ["ignore", out, out],
  });
  let failed: string | undefined;
  child.on("error", (error) => (failed = error.message));
  child.on("exit", (code) => (failed ??= `exit ${code}`));
  child.unref();
  for (let waited = 0; waited < 60 && failed === undefined; waited += 0.5) {
    const answering = await findDaemon();
    if (answering) {
      return answering;
    }
    await sleep(500);
  }
  const end = readFileSync(log, "utf8").slice(-2000);
  throw new Error(`starting dockerd: ${failed ?? "no answer within 60 s"}\n${end}`);
}

function daemonArguments(): string[] {
  return [
    `--host=unix://${SOCKET}`,
    `--data-root=${join(cacheFolder(), "docker")}`,
    `--exec-root=${EXEC_ROOT}`,
    `--pidfile=${PID_FILE}`,
    "--bridge=none", // each lab has its own network, and docker0 could collide with another daemon's
  ];
}

/** Whether our own daemon, running or not, has containers. */
export function hasContainers(): boolean {
  return containerIds().length > 0;
}

function containerIds(): string[] {
  const folder = join(cacheFolder(), "docker", "containers");
  return existsSync(folder) ? readdirSync(folder) : [];
}

/**
 * Stops our own daemon and with it every host. A daemon that the lab did not start is left alone.
 */
export async function stopDaemon(): Promise<void> {
  await sweepRemains();
  rmSync(RUN_FOLDER, { recursive: true, force: true });
}

/**
 * Stops our daemon and removes what a killed one leaves behind: containerd and shims that still run
 * (a new daemon would take their pid file for its own), pid files, sockets, mounts and its
 * containers' cgroups.
 */
async function sweepRemains(): Promise<void> {
  // The daemon first, with SIGTERM, so that it stops its containers itself; then whatever is left.
  const patterns: [string, NodeJS.Signals, number][] = [
    [`--pidfile=${PID_FILE}`, "SIGTERM", 30],
    [EXEC_ROOT, "SIGTERM", 3],
    [EXEC_ROOT, "SIGKILL", 3],
  ];
  for (const [text, signal, seconds] of patterns) {
    const pids = processesNaming(text);
    pids.forEach((pid) => signalIfAlive(pid, signal));
    for (let i = 0; i < seconds * 10 && pids.some((pid) => existsSync(`/proc/${pid}`)); i++) {
      await sleep(100);
    }
  }
  const data = join(cacheFolder(), "docker");
  const mounts = readFileSync("/proc/self/mounts", "utf8")
    .split("\n")
    .map((line) => line.split(" ")[1] ?? "")
    .filter((point) => `${point}/`.startsWith(`${data}/`) || point.startsWith(`${RUN_FOLDER}/`));
  // Deepest first: a nested mount keeps the one above it busy.
  for (const point of mounts.sort((a, b) => b.length - a.length)) {
    await run("umount", ["--lazy", point], { allowFailure: true });
  }
  for (const path of [SOCKET, PID_FILE, EXEC_ROOT]) {
    rmSync(path, { recursive: true, force: true });
  }
  removeAbandonedCgroups(cgroupHierarchies(), containerIds());
}

/** Docker's and containerd's processes with this text in their command line. */
function processesNaming(text: string): number[] {
  return readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry) && Number(entry) !== process.pid)
    .filter((entry) => {
      try {
        const args = readFileSync(`/proc/${entry}/cmdline`, "utf8").split("\0");
        return /\/?(dockerd|containerd|containerd-shim[\w-]*|docker-proxy)$/.test(args[0] ?? "")
          ? args.some((arg) => arg.includes(text))
          : false;
      } catch {
        return false; // it exited in the meantime
      }
    })
    .map(Number);
}

function signalIfAlive(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has already exited.
  }
}
