import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Kubernetes } from "../components/kubernetes/schema";
import { hasStartPage } from "../components/addons/web/schema";
import { type ImageReference, parseImage } from "../inventory/image-reference";
import { declaredInventory } from "../inventory/include/files";
import { inventoryOf, stacksOf } from "../inventory/project";
import { architectures } from "../inventory/schema/host";
import type { Architecture, Site } from "../inventory/site";
import { type ArtifactRow, catalogue } from "./catalogue";
import { chartsIn, type WantedChart } from "./charts";
import type { WantedImage } from "./images";
import { rowKey } from "./lock";
import { clusterImagesOf, startPageImage, type Versions, versions } from "./versions";

interface StatedContainer {
  readonly image?: ImageReference;
  readonly build?: object;
}

type StatedHost = Partial<Record<"class" | "architecture" | "roles", unknown>>;

/** The sections in which an inventory states versions. */
export type Stating = Pick<Site, "kubernetes" | "storage" | "monitoring" | "web"> & {
  readonly releases?: readonly {
    readonly programs?: readonly StatedContainer[];
  }[];
  /** The inventory's `web.dnsProvider`. */
  readonly dnsProvider?: string;
};

/** The pinned versions, replaced by those that a site states. */
export function versionsOf({ kubernetes, storage, web, releases = [] }: Stating): Versions {
  const images = releases.flatMap(({ programs = [] }) =>
    programs.flatMap(({ image, build }) => (build ? [] : (image ?? []))),
  );
  // First, since an artifact is found by its name, and a release may have another tag.
  if (web?.startPage) images.unshift(startPageImage);
  return {
    ...versions,
    ...(kubernetes
      ? {
          kubernetes: kubernetes.version.replace(/^v/, ""),
          ...clusterImagesOf(kubernetes.version),
          containerd: kubernetes.containerd,
        }
      : {}),
    ...(storage ? { ceph: storage.version } : {}),
    ...(images.length > 0 ? { images } : {}),
  };
}

/**
 * False for the artifacts of BuildKit, Ceph, lego, MetalLB, metrics-server, kube-network-policies
 * and VictoriaLogs on a site that does not run them.
 */
export function isUsedBy(
  { kubernetes, storage, monitoring, releases = [], dnsProvider }: Stating,
  { name }: ArtifactRow,
): boolean {
  if (name === "lego") return dnsProvider !== undefined;
  if (["victoria-logs", "vlutils", "vlagent"].includes(name)) return monitoring?.logs !== undefined;
  if (name === "buildkit")
    return releases.some(({ programs }) => programs?.some(({ build }) => build));
  if (name === "ceph" || name === "cephadm") return storage !== undefined;
  if (name.startsWith("metallb-")) return kubernetes?.serviceAddresses !== undefined;
  if (name === "kube-network-policies") return kubernetes?.networkPolicies === true;
  return name !== "metrics-server" || kubernetes?.metricsServer === true;
}

/**
 * What the hosts of these sites may download from upstream besides the images of releases, and
 * always the pinned versions; each row once.
 */
export function wantedRows(sites: readonly Stating[]): readonly ArtifactRow[] {
  const rows = [{}, ...sites]
    .flatMap((site) => catalogue({ ...versionsOf(site), images: [] }))
    .filter(({ unpublished }) => !unpublished)
    // It has no published checksum, so locking it in advance would cost every project two large
    // downloads.
    .filter((row) => row.name !== "buildkit" || sites.some((site) => isUsedBy(site, row)));
  return [...new Map(rows.map((row) => [rowKey(row), row])).values()];
}

/**
 * What the hosts of an inventory download besides the images of releases: of its layers, its
 * versions and their architectures.
 * @param inventory as parsed from YAML; it may have faults
 */
export function neededRows(inventory: unknown): ArtifactRow[] {
  const site = statedIn(inventory);
  const used = architecturesOf(hostsIn(inventory));
  return catalogue({ ...versionsOf(site), images: [] }).filter(
    (row) => used.includes(row.architecture) && isUsedBy(site, row),
  );
}

/**
 * The versions that each stack's inventory states. Inventories are read leniently: their faults are
 * reported by their previews, and host keys may still be missing.
 * @throws Error with the path of an inventory that is not YAML
 */
export function statedByStacks(project: string): Stating[] {
  return inventoriesOf(project).map(({ inventory }) => statedIn(inventory));
}

/** The published charts that each stack's inventory names, as leniently. */
export function chartsOfStacks(project: string): WantedChart[] {
  return inventoriesOf(project).flatMap(({ inventory }) => chartsIn(inventory));
}

/** The images that each stack's inventory names, as leniently. */
export function imagesOfStacks(project: string): WantedImage[] {
  return inventoriesOf(project).flatMap(({ inventory }) => {
    const architectures = workerArchitecturesIn(inventory);
    const { images = [] } = versionsOf(statedIn(inventory));
    return images.map((image) => ({ ...image, architectures }));
  });
}

/**
 * The architectures of an inventory's workers.
 * @param inventory as parsed from YAML; it may have faults
 */
export function workerArchitecturesIn(inventory: unknown): Architecture[] {
  return architecturesOf(
    hostsIn(inventory).filter(({ roles }) => Array.isArray(roles) && roles.includes("worker")),
  );
}

/** Each with the fields of its class. */
function hostsIn(inventory: unknown): StatedHost[] {
  type Entries = Record<string, StatedHost | null> | null;
  const { hosts, classes } = (inventory ?? {}) as { hosts?: Entries; classes?: Entries };
  return Object.values(hosts ?? {}).map((host) => ({ ...classes?.[String(host?.class)], ...host }));
}

function architecturesOf(hosts: readonly StatedHost[]): Architecture[] {
  return architectures.filter((candidate) =>
    hosts.some(({ architecture }) => architecture === candidate),
  );
}

/** Each stack's inventory with its includes, as plain data. */
export function inventoriesOf(project: string): { stack: string; inventory: unknown }[] {
  return stacksOf(project)
    .filter((stack) => existsSync(resolve(project, inventoryOf(project, stack))))
    .map((stack) => ({ stack, inventory: declaredInventory(project, stack) }));
}

/**
 * The versions that an inventory states. @param inventory as parsed from YAML; it may have faults
 */
export function statedIn(inventory: unknown): Stating {
  const { kubernetes, storage, monitoring, web } = (inventory ?? {}) as Partial<Stating>;
  const { dnsProvider } = (web ?? {}) as { dnsProvider?: unknown };
  const programs = containersIn(inventory);
  return {
    ...(typeof kubernetes?.version === "string" ? { kubernetes: statedCluster(kubernetes) } : {}),
    ...(typeof storage?.version === "string" ? { storage } : {}),
    ...(monitoring?.logs ? { monitoring } : {}),
    ...(web && hasStartPage(web) ? { web: { ...web, startPage: true } } : {}),
    ...(typeof dnsProvider === "string" ? { dnsProvider } : {}),
    ...(programs.length > 0 ? { releases: [{ programs }] } : {}),
  };
}

/** Without a version of containerd, which is a fault, it gets the pinned one. */
function statedCluster({
  networkPolicies = true,
  containerd = versions.containerd,
  ...others
}: Kubernetes): Kubernetes {
  return { ...others, containerd, ...(networkPolicies && { networkPolicies }) };
}

function containersIn(inventory: unknown): StatedContainer[] {
  type Entries = Record<
    string,
    { image?: unknown; build?: unknown; programs?: Entries } | null
  > | null;
  const { releases } = (inventory ?? {}) as { releases?: Entries };
  return Object.values(releases ?? {})
    .flatMap((release) => [release, ...Object.values(release?.programs ?? {})])
    .flatMap((container): StatedContainer[] => {
      if (container?.build) return [{ build: {} }];
      const image = parseImage(String(container?.image));
      return image ? [{ image }] : [];
    });
}
