import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { ArtifactRow } from "../artifacts/catalogue";
import { type Stating, versionsOf } from "../artifacts/stated";
import { binaryOfFile } from "./mirror/files";
import { siteRows } from "./mirror/fill";
import { imageRecipes } from "./mirror/images/recipes";
import { cacheFolder } from "./paths";
import type { Progress } from "./progress";
import { tools } from "./toolchain/releases";

/**
 * About how many seconds a build takes on two slow cores, in a first run. Each one profits from
 * what those before it have compiled.
 */
const measuredSeconds: Readonly<Record<string, number>> = {
  pulumi: 310,
  "pulumi-language-nodejs": 45,
  helm: 140,
  kubectl: 50,
  ceph: 120,
  kubeadm: 70,
  kubelet: 200,
  containerd: 110,
  "kube-apiserver": 115,
  "kube-controller-manager": 50,
  // With the root file system of the images that follow.
  "kube-proxy": 45,
  coredns: 55,
  flanneld: 40,
};

/**
 * The pace begins as if this much had been built at the measured one, so that a single build cannot
 * swing the forecast.
 */
const assumedSeconds = 600;

const secondsOf = (builds: Iterable<string>): number =>
  [...builds].reduce((sum, build) => sum + (measuredSeconds[build] ?? 15), 0);

function buildsOfRow({ name, kind }: ArtifactRow): string[] {
  if (name === "ceph" || name === "cephadm") return ["ceph"];
  return kind === "image" ? Object.keys(imageRecipes[name]?.programs ?? {}) : [binaryOfFile(name)];
}

/** Names of the binaries and images in the cache, of any version. */
function cached(): ReadonlySet<string> {
  const folders = ["toolchain", "images"].map((name) => join(cacheFolder(), name));
  const entries = folders.filter(existsSync).flatMap((folder) => readdirSync(folder));
  // An unfinished entry ends in ".making".
  return new Set(entries.filter((name) => !name.endsWith(".making")).map(nameOf));
}

const nameOf = (entry: string) => entry.replace(/-\d.*$/, "");

/**
 * What the lab has to build for a site if nothing can be downloaded, without the images of its
 * releases.
 * @param known what needs no build
 */
export function dueBuilds(site: Stating, known: ReadonlySet<string> = cached()): string[] {
  const builds = new Set([
    ...tools.flatMap(({ binaries }) => binaries),
    "wireguard-go",
    ...siteRows(versionsOf(site), site).flatMap(buildsOfRow),
    "registry",
    "crane",
  ]);
  return [...builds].filter((build) => !known.has(build));
}

/**
 * Appends to the first progress line of each due build how many have begun, and the time left at
 * the pace so far. The builds may come in any order. Nothing is added when only another version is
 * built, or when binaries are downloaded.
 */
export function withForecast(
  progress: Progress,
  due: readonly string[],
  now: () => number = Date.now,
): Progress {
  const waiting = new Set(due);
  let start: { time: number; secondsLeft: number } | undefined;
  return (line) => {
    const build =
      /^building ([\w-]+) \d/.exec(line)?.[1] ?? /^(ceph) image: install/.exec(line)?.[1];
    if (build === undefined || !waiting.has(build)) return progress(line);
    const secondsLeft = secondsOf(waiting);
    waiting.delete(build);
    // If the first one is downloaded instead of built, so are most of the others.
    if (build === due[0]) start = { time: now(), secondsLeft };
    if (start === undefined) return progress(line);
    const secondsDone = start.secondsLeft - secondsLeft;
    const secondsTaken = (now() - start.time) / 1000;
    const pace = (secondsTaken + assumedSeconds) / (secondsDone + assumedSeconds);
    const minutes = Math.max(1, Math.round((secondsLeft * pace) / 60));
    progress(`${line} (${due.length - waiting.size} of ${due.length}, about ${minutes} min left)`);
  };
}
