import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  type DebianRelease,
  oneLineSourcesFor,
  sourcesFor,
  TESTING,
  withMirrorListsResolved,
  withoutCompanions,
} from "./recipe";
import { run } from "./run";

const apt = "/etc/apt";

const read = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");

/** A field of the workstation's os-release(5); "" if it has none. */
export const osRelease = (field: "ID" | "VERSION_CODENAME"): string =>
  new RegExp(`^${field}="?([\\w.-]*)`, "m").exec(read("/etc/os-release"))?.[1] ?? "";

/**
 * Apt sources for a Debian release, from the mirror that this workstation uses. The workstation
 * itself may run another release: a mirror serves all current ones, and their suites differ only in
 * the code name.
 *
 * @throws Error if apt's sources name no Debian mirror
 */
export function debianSources(release: DebianRelease): string {
  const own = osRelease("VERSION_CODENAME");
  const parts = join(apt, "sources.list.d");
  const names = existsSync(parts) ? readdirSync(parts).sort() : [];
  const texts = (suffix: string) =>
    names.filter((name) => name.endsWith(suffix)).map((name) => read(join(parts, name)));
  const lines = [read(join(apt, "sources.list")), ...texts(".list")].flatMap((t) => t.split("\n"));
  const found = sourcesFor(own, texts(".sources")) || oneLineSourcesFor(own, lines);
  if (own === "" || found === "")
    throw new Error(
      `the apt sources of this workstation name no Debian mirror for "${own}"; add one with that code name to /etc/apt/sources.list`,
    );
  const sources = withMirrorListsResolved(found, read).replaceAll(
    new RegExp(`\\b${own}\\b`, "g"),
    release,
  );
  // Testing gets its fixes in the suite itself, and a mirror need not have the others.
  return release === TESTING ? withoutCompanions(release, sources) : sources;
}

/**
 * How the workstation's apt treats an expired list of packages, as a line for apt.conf; empty by
 * default.
 */
export async function expirySetting(): Promise<string> {
  return (await run("apt-config", ["dump", "Acquire::Check-Valid-Until"])).stdout;
}
