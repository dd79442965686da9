import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "./paths";
import type { Progress } from "./progress";

/**
 * What a first run builds, in its order: the entry in the cache, and about how many seconds it takes on two cores.
 */
const steps: readonly (readonly [entry: string, seconds: number])[] = [
  ["pulumi", 350],
  ["pulumi-language-nodejs", 40],
  ["helm", 143],
  ["kubectl", 92],
  ["kubeadm", 47],
  ["kubelet", 149],
  ["containerd", 100],
  ["crictl", 27],
  ["cni-plugins", 20],
  ["ceph", 153],
  ["kube-apiserver", 117],
  ["registry", 23],
  ["crane", 8],
  ["kube-controller-manager", 39],
  ["kube-scheduler", 12],
  // With the root file system of the images that follow.
  ["kube-proxy", 69],
  ["etcd", 20],
  ["coredns", 65],
  ["flanneld", 38],
];

/** Names of the binaries and images in the cache, of any version. */
function cached(): ReadonlySet<string> {
  const folders = ["toolchain", "images"].map((name) => join(cacheFolder(), name));
  const entries = folders.filter(existsSync).flatMap((folder) => readdirSync(folder));
  // An unfinished entry ends in ".making".
  return new Set(entries.filter((name) => !name.endsWith(".making")).map(nameOf));
}

const nameOf = (entry: string) => entry.replace(/-\d.*$/, "");

/**
 * Appends to the first progress line of each build its position in the first run and the time left, extrapolated from the
 * builds so far. Nothing is added when only another version is built, or when binaries are downloaded.
 * @param known what needs no build
 */
export function withForecast(
  progress: Progress,
  known: ReadonlySet<string> = cached(),
  now: () => number = Date.now,
): Progress {
  const due = steps.filter(([entry]) => !known.has(entry));
  const sum = (some: typeof steps) => some.reduce((all, [, seconds]) => all + seconds, 0);
  let began: number | undefined;
  return (line) => {
    const entry =
      /^building ([\w-]+) \d/.exec(line)?.[1] ?? /^(ceph) image: install/.exec(line)?.[1];
    const index = due.findIndex(([name]) => name === entry);
    // If the first one is downloaded instead of built, so are most of the others.
    if (index === 0) began ??= now();
    if (index < 0 || began === undefined) return progress(line);
    const expected = sum(due.slice(0, index));
    const pace = expected === 0 ? 1 : (now() - began) / 1000 / expected;
    const minutes = Math.max(1, Math.round((sum(due.slice(index)) * pace) / 60));
    progress(`${line} (${index + 1} of ${due.length}, about ${minutes} min left)`);
  };
}
