import { spawnSync } from "node:child_process";
import { lookup } from "node:dns/promises";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { planDns } from "../../components/addons/dns/plan";
import { planWeb, type Route } from "../../components/addons/web/plan";
import { putWorkFile, workFolder } from "../../components/releases/charts/work-folder";
import type { Site } from "../../inventory/site";
import { sha256 } from "../../provider/text";
import type { CommandContext } from "../run";
import { resourcesIn } from "../stack-state";
import { authorityFile, renderLastMile, renderReminder } from "./render";

/** Traefik needs a moment to load a new route and its certificate. */
const READY_SECONDS = 30;

/**
 * The trusted CAs of Debian and Arch, and of Fedora. Node.js has a list of its own, which no other
 * application uses.
 */
const systemBundles = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"];

/**
 * Tests a route from this workstation, and prints what is missing.
 * @param state as exported
 * @param repeats whether it prints instructions again that it has printed before
 */
export async function lastMile(
  site: Site,
  route: Route,
  state: string,
  repeats: boolean,
  { project, say }: CommandContext,
): Promise<void> {
  const { host, path = "" } = route;
  const authority = authorityIn(state);
  const address =
    planDns(site)?.records.find(({ name }) => name === host)?.addresses[0] ?? planWeb(site)!.front;
  const ask = (at: string, ca = authority) => failureOf(at, host, path, ca);
  const deadline = Date.now() + READY_SECONDS * 1000;
  const resolved = await lookup(host).then(
    (found) => found.address,
    () => undefined,
  );
  let resolves: boolean, failure: string | undefined;
  for (; ; await pause(1000)) {
    failure = await ask(address);
    resolves =
      resolved !== undefined &&
      (resolved === address ? failure : await ask(resolved)) === undefined;
    if (resolves || failure === undefined || Date.now() > deadline) break;
  }
  let isTrusted = authority === undefined;
  if (authority !== undefined) {
    const file = join(project, authorityFile(site));
    writeFileSync(file, authority);
    const bundle = systemBundles.find(existsSync);
    isTrusted =
      process.platform === "darwin"
        ? spawnSync("security", ["verify-cert", "-l", "-L", "-c", file]).status === 0
        : bundle !== undefined &&
          (await ask(resolves ? resolved! : address, readFileSync(bundle, "utf8"))) === undefined;
  }
  const found = {
    route,
    address,
    resolved,
    resolves,
    isTrusted,
    authority,
    failure: resolves ? undefined : failure,
  };
  const isKnown = found.failure === undefined && wasExplained(site, authority, project);
  say(
    isKnown && !repeats
      ? renderReminder(found)
      : `\n${renderLastMile(site, found, process.platform)}`,
  );
}

/**
 * Notes that the instructions for these DNS servers and this CA are being shown.
 * @returns whether they were before
 */
function wasExplained(site: Site, authority: string | undefined, project: string): boolean {
  const servers = planDns(site)?.servers.map(({ address }) => address);
  const name = `explained/${sha256(JSON.stringify([site.web?.domain, servers, authority]))}`;
  const isNoted = existsSync(join(project, workFolder, name));
  putWorkFile(project, name, "");
  return isNoted;
}

function authorityIn(state: string): string | undefined {
  return resourcesIn(state)
    .map(({ outputs }) => outputs?.["webAuthority"])
    .find((output) => typeof output === "string");
}

/** Why a request with a verified certificate fails; undefined if it does not. */
function failureOf(
  address: string,
  host: string,
  path: string,
  ca?: string,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    const options = {
      host: address,
      servername: host,
      headers: { host },
      path,
      ca,
      agent: false,
      timeout: 5000,
    };
    const request = get(options, (response) => {
      resolve(response.statusCode! >= 500 ? `HTTP ${response.statusCode}` : undefined);
      response.destroy();
    });
    request.on("timeout", () => request.destroy(new Error("no answer within 5 s")));
    request.on("error", ({ message }) => resolve(message));
  });
}
