import { spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
  closeSync,
} from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** A background process that outlives this one, identified by its pid file. */
export interface Daemon {
  readonly command: string;
  readonly args: readonly string[];
  readonly pidFile: string;
  readonly logFile: string;
  readonly env?: Readonly<Record<string, string>>;
  /** URL that responds once the daemon is ready. */
  readonly url: string;
}

/** Command line of a running process, or undefined when it has exited. */
function commandLine(pid: number): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0").filter(Boolean).join(" ");
  } catch {
    return undefined;
  }
}

/**
 * Pid of the daemon if it is still running. A pid file survives a crash of the machine, after which
 * its number may belong to another process, so the command line must also match the one recorded in
 * the file.
 */
export function runningPid(pidFile: string): number | undefined {
  if (!existsSync(pidFile)) return undefined;
  const [number = "", ...line] = readFileSync(pidFile, "utf8").trim().split("\n");
  const pid = Number(number);
  return pid > 1 && commandLine(pid) === line.join("\n") ? pid : undefined;
}

/** Whether the URL answers with success. */
async function answers(url: string): Promise<boolean> {
  return fetch(url, { signal: AbortSignal.timeout(2000) }).then(
    (response) => response.ok,
    () => false,
  );
}

/**
 * Finds a process by its exact command line, in case its starter was killed before it could write a
 * pid file.
 */
function findProcess(line: string): number | undefined {
  const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return pids.map(Number).find((pid) => commandLine(pid) === line);
}

/** Whether a process has closed its sockets. Its command line is gone a moment before that. */
function hasExited(pid: number): boolean {
  try {
    return /\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return true;
  }
}

/**
 * Sends SIGTERM, and SIGKILL after 5 seconds.
 * @param line its command line, to recognise that the pid was not reused
 */
async function terminate(pid: number, line: string): Promise<void> {
  process.kill(pid, "SIGTERM");
  for (let i = 0; i < 50 && !hasExited(pid); i++) await sleep(100);
  if (commandLine(pid) === line) process.kill(pid, "SIGKILL");
}

/** Stops a daemon and removes its pid file, even if that is stale. */
export async function stopDaemon(pidFile: string): Promise<void> {
  const pid = runningPid(pidFile);
  if (pid !== undefined) await terminate(pid, commandLine(pid) ?? "");
  rmSync(pidFile, { force: true });
}

/**
 * Starts a daemon unless the same one is already serving.
 * @throws Error with the end of its log if it does not answer within 15 seconds, or if another
 * process has its address
 */
export async function ensureDaemon(daemon: Daemon): Promise<void> {
  const wanted = [daemon.command, ...daemon.args].join(" ");
  const note = (pid: number | undefined) => writeFileSync(daemon.pidFile, `${pid}\n${wanted}\n`);
  mkdirSync(dirname(daemon.pidFile), { recursive: true });
  const found = findProcess(wanted);
  if (found !== undefined && (await answers(daemon.url))) return note(found);
  if (found !== undefined) await terminate(found, wanted);
  await stopDaemon(daemon.pidFile);
  if (await answers(daemon.url))
    throw new Error(`another process already answers at ${daemon.url}; stop it, then try again`);
  const log = openSync(daemon.logFile, "w");
  const child = spawn(daemon.command, [...daemon.args], {
    detached: true,
    stdio: ["ignore", log, log],
    env: { ...process.env, ...daemon.env },
  });
  closeSync(log);
  note(child.pid);
  let failure = "";
  child.once("error", (error) => (failure = error.message));
  child.once("exit", (code) => (failure = `exit code ${code}`));
  child.unref();
  for (let i = 0; i < 150 && failure === ""; i++) {
    if ((await answers(daemon.url)) && failure === "") return;
    await sleep(100);
  }
  await stopDaemon(daemon.pidFile);
  const last = readFileSync(daemon.logFile, "utf8").slice(-1500);
  throw new Error(`starting ${daemon.command}: ${failure || "no answer within 15 s"}\n${last}`);
}
