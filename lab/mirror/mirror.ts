import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { isLocked, withFileLock } from "../toolchain/file-lock";
import { cacheLock } from "../toolchain/toolchain";
import { httpFolder } from "./files";
import { ensureRegistryBinaries } from "./fill";
import { ensureDaemon, stopDaemon } from "./process";
import { FILLING, registryDaemon } from "./registry";

const httpPort = 8480;
const registryPort = 8481;

const runFolder = (): string => join(cacheFolder(), "mirror", "run");

/**
 * Serves the mirror on one address of the workstation until `stopMirror`. Servers that already run
 * there are left alone.
 *
 * @param address the workstation's address in the lab's network, "10.77.0.1"
 * @returns base URLs for the inventory's `artifacts.mirror`
 * @throws Error with a server's log if it does not start, for example because the workstation lacks
 * the address
 */
export async function serveMirror(
  address: string,
  progress: Progress,
): Promise<{ http: string; registry: string }> {
  const folder = join(runFolder(), address);
  mkdirSync(folder, { recursive: true });
  mkdirSync(httpFolder(), { recursive: true });
  const { registry } = await withFileLock(cacheLock(), () => ensureRegistryBinaries(progress));
  await ensureDaemon({
    command: process.execPath,
    args: [join(__dirname, "static-server-main.js"), httpFolder(), address, String(httpPort)],
    pidFile: join(folder, "http.pid"),
    logFile: join(folder, "http.log"),
    url: `http://${address}:${httpPort}/`,
  });
  await ensureDaemon(registryDaemon(registry, folder, address, registryPort));
  return {
    http: `http://${address}:${httpPort}`,
    registry: `http://${address}:${registryPort}`,
  };
}

/**
 * Stops the mirror's servers.
 * @param address only those on this address.
 * @default all, except the registry through which another run fills the mirror
 */
export async function stopMirror(address?: string): Promise<void> {
  if (!existsSync(runFolder())) return;
  const inUse = (await isLocked(cacheLock())) ? FILLING : undefined;
  const all = readdirSync(runFolder()).filter((name) => name !== inUse);
  for (const name of address === undefined ? all : [address])
    for (const server of ["http", "registry"])
      await stopDaemon(join(runFolder(), name, `${server}.pid`));
}
