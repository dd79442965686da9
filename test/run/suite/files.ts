import { slowIntegrationTests } from "./slow-integration";

/** A site that several files use in turn: stacks/lab.yaml, or the same without Ceph. */
export type Fixture = "ceph" | "cluster";

/**
 * What a file runs on, if not on a fixture: a light site of its `own`, the stack `small`, or a site
 * of its own that is too heavy to share the machine, or whose times it measures (`alone`). An
 * integration test has no site, and needs only `tools`.
 */
export type Needs = Fixture | "own" | "small" | "alone" | "tools";

export interface SuiteFile {
  /** Its path below test/, without the ending: "lab/web/acme" */
  readonly name: string;
  readonly needs: Needs;
  readonly inGate: boolean;
  /**
   * Whether its hosts have Croft's usual packages already, which saves time where bare hosts are
   * not the subject.
   */
  readonly preloaded: boolean;
}

/** The gate's journeys. They fill its 100 minutes, so whoever adds one moves another out. */
const gate = [
  // On the site that `init` writes.
  "setup/first-site applications/application-life backups/operation-pairs recovery/recovery",
  // On the lab with Ceph.
  "setup/first-up preview/drift-core storage/failover storage/cephfs-consistency",
  "backups/database-restore setup/destroy",
].join(" ");

const table: Record<Exclude<Needs, "tools">, { preloaded?: string; bare: string }> = {
  ceph: {
    bare: `applications/examples backups/database-restore backups/paused-on-cephfs
      cluster/cluster-outage cluster/dead-host
      operation/monitoring operation/patch operation/power-off-on operation/status
      operation/stopped-host preview/bulk-deletion preview/drift-ceph preview/drift-core
      preview/preview-matches-up preview/reverted-inventory preview/secret-leaks setup/destroy
      setup/first-up setup/installed-package storage/cephfs-consistency storage/failover
      storage/node-guards storage/object-storage storage/soak storage/volumes twin/twin`,
  },
  cluster: {
    preloaded: `applications/image-releases backups/hosts cluster/certificate-renewal
      cluster/cluster-options cluster/worker-join-leave network/dns network/ports network/virtual-ip
      operation/hazards web/wildcard-certificate`,
    bare: `applications/cassandra applications/home-assistant applications/kafka
      cluster/lost-cluster-state preview/drift-cluster web/acme web/web`,
  },
  small: {
    preloaded: "network/firewall",
    bare: "hosts/32-bit-userland preview/interruptions preview/killed-engine",
  },
  own: {
    preloaded: `applications/application-life applications/chart-changes applications/chart-failures
      applications/chart-life applications/container-fields
      applications/failures applications/hung-applications applications/library-and-jobs
      backups/bad-days backups/paused-backups
      backups/large-volumes backups/operation-pairs backups/release-backups builds/builder
      builds/builds builds/dockerfiles cluster/hardening cluster/memory-and-old-state hosts/scripts
      network/isolation network/mesh-migration operation/logs-and-metrics preview/killed-releases
      preview/plain-previews storage/data-guards storage/data-rules
      storage/local-volumes twin/isolation upgrades/application-upgrades upgrades/postgres-upgrade
      upgrades/released-init-site upgrades/released-plain-site upgrades/renovate
      web/access web/foreign-ingress`,
    bare: `applications/compose-migration applications/docker-migration
      applications/parallel-releases applications/slow-images backups/backup-copy
      cluster/expired-certificates hosts/host-kinds hosts/lockout hosts/transient-units
      hosts/ubuntu-userland network/ipv6-mesh operation/alerts recovery/lost-control-plane
      recovery/lost-only-host recovery/recovery recovery/running-host recovery/intruder
      setup/first-site setup/fresh-machines setup/installations setup/maas setup/shared-stacks
      setup/single-node storage/chart-volumes upgrades/debian-upgrade upgrades/released-builds
      upgrades/released-backups
      upgrades/released-rollback web/routes-and-clients web/ways-in`,
  },
  alone: {
    preloaded: "applications/scratch-files operation/ups",
    bare: `network/mesh-relay recovery/lost-ceph recovery/storage-hosts
      setup/growth setup/maas-example setup/optiplex setup/pi setup/pi-machines
      setup/plain-pulumi setup/towers setup/trio storage/local-and-shared storage/two-storage-hosts
      upgrades/ceph-upgrade upgrades/kubernetes-upgrade upgrades/moving-databases
      upgrades/released-versions kernel/arm64 kernel/arm64-control-plane kernel/arm64-release
      kernel/cephfs-consistency kernel/nas
      kernel/network-policies kernel/nfs kernel/nfs-volumes kernel/only-host kernel/virtual-disk
      kernel/worker kernel/workstation`,
  },
};

/** The full names of the files in a list. Those that are not in test/kernel are in test/lab. */
export const namesIn = (list = ""): string[] =>
  (list.match(/\S+/g) ?? []).map((name) => (name.startsWith("kernel/") ? name : `lab/${name}`));

/**
 * The files that are not ordered by name: one looks at its fixture while that is new, and one
 * leaves nothing of it.
 */
const places: Readonly<Record<string, number>> = {
  "lab/setup/first-up": -1,
  "lab/setup/destroy": 1,
};

/** Virtual machines take hours, so they come last. */
const placeOf = (name: string) => places[name] ?? (name.startsWith("kernel/") ? 1 : 0);

const inOrder = (left: string, right: string) =>
  placeOf(left) - placeOf(right) || left.localeCompare(right, "en");

/** By what they need, and then in the order in which they run. */
export const suiteFiles: readonly SuiteFile[] = [
  ...Object.keys(slowIntegrationTests).map((name): SuiteFile => ({
    name,
    needs: "tools",
    inGate: false,
    preloaded: false,
  })),
  ...Object.entries(table).flatMap(([needs, { preloaded, bare }]) =>
    [...namesIn(preloaded), ...namesIn(bare)].sort(inOrder).map((name) => ({
      name,
      needs: needs as Needs,
      inGate: namesIn(gate).includes(name),
      preloaded: namesIn(preloaded).includes(name),
    })),
  ),
];

export const pathOf = ({ name }: SuiteFile): string => `test/${name}.test.ts`;

/** Its project in vitest.config.mts. */
export const projectOf = ({ name, needs }: SuiteFile): string =>
  needs === "tools" ? "slow-integration" : name.split("/")[0]!;

export const fixtureOf = ({ needs }: SuiteFile): Fixture | undefined =>
  needs === "ceph" || needs === "cluster" ? needs : undefined;

/**
 * The files whose name contains one of the words.
 * @throws Error if a word matches none
 */
export function filesMatching(files: readonly SuiteFile[], words: readonly string[]): SuiteFile[] {
  const unknown = words.find((word) => !files.some(({ name }) => name.includes(word)));
  if (unknown !== undefined)
    throw new Error(`no test file has "${unknown}" in its name; --report lists the files`);
  return files.filter(({ name }) => words.some((word) => name.includes(word)));
}
