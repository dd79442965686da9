import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { cacheFolder } from "../../lab/paths";
import { debianSources } from "../../lab/twin/debian-sources";
import { run } from "../../lab/twin/run";
import { rows } from "../../provider/text";

/** Debian 12 has no package, and runs the binary of Debian 13's. */
export const ntfyBinary = join(cacheFolder(), "ntfy");

export async function ensureNtfy(): Promise<void> {
  if (existsSync(ntfyBinary)) return;
  const sources = debianSources("trixie");
  const unpack = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; mkdir -p sources lists/partial; printf %s "$2" >"sources/$1"
    set -- -q -o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts="$PWD/sources" -o Dir::State::Lists="$PWD/lists" -o Dir::Cache="$PWD"
    apt-get "$@" update; apt-get "$@" download ntfy; dpkg-deb -x ntfy_*.deb .; install -D usr/bin/ntfy "$0"`;
  const file = sources.startsWith("deb ") ? "trixie.list" : "trixie.sources";
  await run("sh", ["-ec", unpack, ntfyBinary, file, sources], { timeoutSeconds: 600 });
}

/** A server with the default limits on messages, and one topic. @param address with its port */
export async function startNtfy(address: string) {
  // The tests poll.
  const options = ["--listen-http", address, "--visitor-request-limit-burst", "100000"];
  const child = spawn(ntfyBinary, ["serve", "--config", "/dev/null", ...options], {
    stdio: "ignore",
  });
  const topic = `http://${address}/home`;
  const messages = async () =>
    rows(await (await fetch(`${topic}/json?poll=1`)).text()).map(
      (line) => JSON.parse(line) as { title: string; message: string; priority?: number },
    );
  while ((await messages().catch(() => undefined)) === undefined) {
    if (child.exitCode !== null) throw new Error(`ntfy serve: exit ${child.exitCode}`);
    await pause(200);
  }
  return { topic, messages, stop: async () => void (child.kill() && (await once(child, "exit"))) };
}
