import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type ArtifactRow, catalogue } from "../../artifacts/catalogue";
import { parseLock, renderLock, rowKey, type LockRow } from "../../artifacts/lock";
import { isUsedBy, type Stating } from "../../artifacts/stated";
import { Upstream } from "../../artifacts/upstream";
import { type Versions, versions } from "../../artifacts/versions";
import type { PublishedChart } from "../../inventory/published-chart";
import type { Architecture } from "../../inventory/site";
import { cacheFolder } from "../paths";
import type { Progress } from "../progress";
import { withFileLock } from "../toolchain/file-lock";
import { ensureGoBinary } from "../toolchain/go-build";
import { goBinary } from "../toolchain/go-binaries";
import { cacheLock } from "../toolchain/toolchain";
import { labCeph } from "./ceph-version";
import { fillChart, fillFile } from "./files";
import { fillImage } from "./image-fill";
import { RegistryWriter } from "./registry";

/** The lab's hosts run on the workstation's kernel, so they have its architecture. */
const architecture: Architecture = "amd64";

/** What a worker of the lab's own site downloads. */
const ofWorker = [
  ...["kubeadm", "kubelet", "kubectl", "containerd", "crictl", "cni-plugins", "flannel-cni"],
  ...["kube-proxy", "coredns", "pause", "flannel", "local-path-provisioner", "visits"],
  "traefik",
];

/** What the only node of a site with `defaults` downloads. */
const ofControlPlane = [
  ...ofWorker,
  ...["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"],
  "kube-network-policies",
];

type NodeRole = "worker" | "control-plane";

/** The mirror's registry server, and the tool that writes to it. */
export async function ensureRegistryBinaries(
  progress: Progress,
): Promise<{ registry: string; crane: string }> {
  const path = async (name: string) =>
    join((await ensureGoBinary(goBinary(name), architecture, progress)).folder, name);
  return { registry: await path("registry"), crane: await path("crane") };
}

/**
 * The new rows, plus those from before for other artifacts: the mirror keeps what it has, and a
 * site that is upgraded needs both versions. Each stands once, although a chart may name an image
 * that the site has too.
 */
export function withKnown(rows: readonly LockRow[], file: string): readonly LockRow[] {
  const known = existsSync(file) ? parseLock(readFileSync(file, "utf8")).rows : [];
  return [...new Map([...known, ...rows].map((row) => [rowKey(row), row])).values()];
}

/** The rows of the catalogue that the hosts of a site's twin download. */
export const siteRows = (stated: Versions, site: Stating): ArtifactRow[] =>
  catalogue(stated).filter((row) => row.architecture === architecture && isUsedBy(site, row));

/**
 * Fills the mirror with what a site uses of the catalogue: downloaded from upstream if it answers,
 * or else built. Finished artifacts are kept, so an interrupted run continues where it stopped.
 * Concurrent runs wait for each other.
 *
 * @param stated the versions that the site states
 * @param charts the published charts that the site names; the engine reports those that are not in
 * the project
 * @param site its sections that decide which artifacts it uses
 * @param chartImages the images that the project's own charts name
 * @returns path of a lock file that lists the mirror's content, and the version of Ceph in it if
 * that is not the site's
 * @throws Error for the first artifact that can be neither downloaded nor built
 */
export async function ensureMirror(
  progress: Progress,
  stated: Versions = versions,
  charts: readonly PublishedChart[] = [],
  site: Stating = {},
  chartImages: readonly ArtifactRow[] = [],
): Promise<{ lock: string; ceph?: string }> {
  const ceph =
    site.storage === undefined
      ? stated.ceph
      : await withFileLock(cacheLock(), () => labCeph(stated.ceph, new Upstream(), progress));
  const rows = siteRows({ ...stated, ceph }, site);
  const { lock } = await fill([...rows, ...chartImages], charts, progress);
  return { lock, ...(ceph !== stated.ceph && { ceph }) };
}

/** The rows of the catalogue that a virtual machine needs as a node. */
export function nodeRows(processor: Architecture, role: NodeRole, stated: Versions): ArtifactRow[] {
  const names = role === "worker" ? ofWorker : ofControlPlane;
  return catalogue(stated).filter(
    (row) => row.architecture === processor && names.includes(row.name),
  );
}

/** Adds {@link nodeRows} to the mirror and to its lock file. All other rows stay as they are. */
export async function ensureNodeArtifacts(
  processor: Architecture,
  role: NodeRole,
  stated: Versions,
  progress: Progress,
): Promise<void> {
  await fill(nodeRows(processor, role, stated), [], progress);
}

/** Adds images that no inventory names to the mirror. */
export async function ensureImages(
  rows: readonly ArtifactRow[],
  progress: Progress,
): Promise<void> {
  await fill(rows, [], progress);
}

function fill(
  rows: readonly ArtifactRow[],
  charts: readonly PublishedChart[],
  progress: Progress,
): Promise<{ lock: string }> {
  return withFileLock(cacheLock(), async () => {
    const upstream = new Upstream();
    const locked: LockRow[] = [];
    let writer: RegistryWriter | undefined;
    const open = async (): Promise<RegistryWriter> => {
      if (writer === undefined) {
        const { registry, crane } = await ensureRegistryBinaries(progress);
        writer = await RegistryWriter.open(registry, crane);
      }
      return writer;
    };
    try {
      for (const row of rows)
        locked.push(
          row.kind === "image"
            ? await fillImage(row, upstream, open, progress)
            : await fillFile(row, upstream, progress),
        );
    } finally {
      await writer?.close();
    }
    locked.push(...charts.flatMap(fillChart));
    const lock = join(cacheFolder(), "mirror", "lock.yaml");
    mkdirSync(dirname(lock), { recursive: true });
    writeFileSync(`${lock}.new`, renderLock(withKnown(locked, lock)));
    renameSync(`${lock}.new`, lock);
    return { lock };
  });
}
