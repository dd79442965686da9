import { basename } from "node:path";

/** A site that several files use in turn: stacks/lab.yaml, or the same without Ceph. */
export type Fixture = "ceph" | "cluster";

/**
 * What a file runs on, if not on a fixture: a light site of its `own`, the stack `small`, or a site of its own that is too
 * heavy to share the machine, or whose times it measures (`alone`).
 */
export type Needs = Fixture | "own" | "small" | "alone";

export interface SuiteFile {
  /** "lab/5-web" */
  readonly name: string;
  readonly needs: Needs;
  readonly inGate: boolean;
  /** Whether its hosts have Croft's usual packages already, which saves time where bare hosts are not the subject. */
  readonly preloaded: boolean;
}

/** The gate's journeys. They fill its 100 minutes, so whoever adds one moves another out. */
const gate = [
  // On the site that `init` writes.
  "9-first-site 1-application-life 5-operation-pairs 9-recovery",
  // On the lab with Ceph.
  "1-first-up 2-tampering-core 4-failover 5-cephfs-consistency 5-database-restore 9-destroy",
].join(" ");

const table: Record<Needs, { preloaded?: string; bare: string }> = {
  ceph: {
    bare: `0-twin 1-first-up 1-installed-package 2-preview-matches-up 2-tampering-ceph 2-tampering-core 3-rollback
      4-bulk-deletion 4-cluster-outage 4-dead-host 4-failover 4-patch 4-power-off-on 4-status 4-stopped-host
      5-cephfs-consistency 5-database-restore 5-examples 5-monitoring 5-node-guards 5-object-storage 5-secret-leaks
      5-volumes 8-soak 9-destroy`,
  },
  cluster: {
    preloaded: `3-worker-join-leave 4-hazards 5-backups 5-dns 5-image-releases 5-ports 5-virtual-ip
      5-wildcard-certificate 8-certificate-renewal 8-cluster-options`,
    bare: "2-tampering-cluster 4-lost-cluster-state 5-acme 5-home-assistant 5-kafka 5-web",
  },
  small: { preloaded: "7-firewall", bare: "6-32-bit-userland 6-interruptions 6-killed-engine" },
  own: {
    preloaded: `0-twin-isolation 1-application-life 5-application-upgrades 5-bad-days 5-builder 5-builds 5-chart-life
      5-container-fields 5-data-guards 5-dockerfiles 5-hung-applications 5-large-volumes 5-library-and-jobs
      5-local-volumes 5-logs-and-metrics 5-memory-and-old-state 5-operation-pairs 5-postgres-upgrade 5-release-backups 5-scripts 7-access
      7-foreign-ingress 7-isolation 7-mesh-migration 8-hardening`,
    bare: `2-host-kinds 4-maas 5-backup-copy 5-compose-migration 5-docker-migration 5-parallel-releases
      5-routes-and-clients 5-single-node 5-slow-images 6-lockout 6-transient-units 7-ipv6-mesh 8-expired-certificates
      9-first-site 9-fresh-machines 9-recovery 9-lost-only-host 9-lost-control-plane
      5-calls-for-help 5-chart-volumes 9-debian-upgrade 9-released-builds 9-released-rollback 9-ubuntu-userland`,
  },
  alone: {
    preloaded: "7-ups",
    bare: `5-local-and-shared 7-mesh-relay 7-two-storage-hosts 9-ceph-upgrade 9-kubernetes-upgrade 9-moving-databases
      9-growth 9-released-versions kernel/arm64 kernel/cephfs-consistency kernel/nas kernel/network-policies kernel/nfs
      kernel/nfs-volumes kernel/only-host kernel/virtual-disk kernel/worker kernel/workstation`,
  },
};

/** The full names of the files in a list. Those without a folder are in test/lab. */
export const namesIn = (list = ""): string[] =>
  (list.match(/\S+/g) ?? []).map((name) => (name.includes("/") ? name : `lab/${name}`));

/** By what they need, and then by name. So `9-destroy`, which leaves nothing of its fixture, is the last to use it. */
export const suiteFiles: readonly SuiteFile[] = Object.entries(table).flatMap(
  ([needs, { preloaded, bare }]) =>
    [...namesIn(preloaded), ...namesIn(bare)].sort(byBaseName).map((name) => ({
      name,
      needs: needs as Needs,
      inGate: namesIn(gate).includes(name),
      preloaded: namesIn(preloaded).includes(name),
    })),
);

function byBaseName(one: string, other: string): number {
  return basename(one).localeCompare(basename(other), "en");
}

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
