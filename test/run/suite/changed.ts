/** `--changed`: the files of the suite that a change concerns. Imports cannot tell, since every lab runs the whole program. */
import { namesIn, type SuiteFile } from "./files";
import { isShared, ownPaths } from "./fingerprint";
import { git } from "./git";

const upgrades =
  "1-application-life 5-application-upgrades 5-chart-life 5-operation-pairs 5-postgres-upgrade";
const backups =
  "5-backup-copy 5-backups 5-bad-days 5-database-restore 5-large-volumes 5-local-volumes 5-release-backups";
const migrations = "5-compose-migration 5-docker-migration";
const takeovers = "9-moving-databases 9-released-builds 9-released-rollback 9-released-versions";
const recovery = "9-recovery 9-lost-only-host 9-lost-control-plane";
const power = "4-power-off-on 4-stopped-host";

/** By folder. For a path, only the longest folder that contains it counts, and "" has the files at the top level. */
export const filesByFolder: Readonly<Record<string, string>> = {
  "": "1-installed-package 9-first-site",
  artifacts: "5-container-fields 9-first-site",
  charts: "5-container-fields 5-examples 5-image-releases 5-kafka",
  commands: "1-application-life 9-first-site",
  "commands/alert": "5-calls-for-help 5-logs-and-metrics",
  "commands/backup": backups,
  "commands/check": "9-first-site",
  "commands/containers": "9-first-site",
  "commands/drill": "1-application-life 5-application-upgrades 5-postgres-upgrade",
  "commands/host": recovery,
  "commands/import": migrations,
  "commands/init": "9-first-site 9-fresh-machines",
  "commands/logs": "5-logs-and-metrics",
  "commands/maas": "4-maas",
  "commands/move": "5-chart-volumes 9-growth 5-local-and-shared 5-local-volumes 5-operation-pairs",
  "commands/outdated": "5-application-upgrades",
  "commands/patch": "4-patch",
  "commands/peer": "7-access 7-mesh-relay",
  "commands/picture": "",
  "commands/power": power,
  "commands/recover": recovery,
  "commands/restart": "5-hung-applications",
  "commands/restore": `${backups} 8-hardening`,
  "commands/rollback": `${upgrades} 9-released-rollback`,
  "commands/secret": "9-first-site",
  "commands/status": "4-hazards 4-status 5-data-guards 5-hung-applications",
  "commands/trust": "9-fresh-machines",
  "commands/up": "5-builds 9-first-site 9-recovery",
  "commands/update": "5-application-upgrades 5-postgres-upgrade 9-first-site",
  components: "1-first-up 2-preview-matches-up 3-rollback 9-destroy 9-first-site",
  "components/backups": `${backups} ${takeovers}`,
  "components/builds": "5-builder 5-builds 5-dockerfiles 9-released-builds",
  "components/dns": "5-dns",
  "components/health": "4-patch 4-status",
  "components/host": `2-host-kinds 2-tampering-core 5-memory-and-old-state 6-32-bit-userland 6-lockout 7-firewall
    7-isolation 9-debian-upgrade 9-ubuntu-userland kernel/only-host kernel/worker`,
  "components/kubernetes": `2-tampering-cluster 3-worker-join-leave 4-bulk-deletion 4-cluster-outage 4-dead-host
    4-lost-cluster-state 5-node-guards 8-certificate-renewal 8-cluster-options 8-expired-certificates 8-hardening
    9-kubernetes-upgrade kernel/arm64`,
  "components/lifecycle": `${upgrades} ${backups} 8-soak`,
  "components/loadbalancer": "5-ports 5-virtual-ip",
  "components/logs": "5-logs-and-metrics",
  "components/maas": "4-maas",
  "components/mesh": "6-lockout 7-access 7-ipv6-mesh 7-mesh-migration 7-mesh-relay",
  "components/metrics-server": "5-monitoring",
  "components/monitoring": "5-calls-for-help 5-logs-and-metrics 5-monitoring",
  "components/network-policies": "7-isolation kernel/network-policies",
  "components/nfs": "kernel/nas kernel/nfs kernel/nfs-volumes",
  "components/ports": "5-ports",
  "components/power": power,
  "components/registries": "5-container-fields",
  "components/releases": `${upgrades} 5-data-guards 5-home-assistant 5-hung-applications 5-image-releases
    5-library-and-jobs 5-parallel-releases 5-single-node 5-slow-images`,
  "components/scripts": "5-scripts",
  "components/service-addresses": "5-ports 5-routes-and-clients",
  "components/storage": `2-tampering-ceph 4-failover 5-cephfs-consistency 5-node-guards 5-object-storage
    7-two-storage-hosts 8-soak 9-ceph-upgrade 9-moving-databases kernel/cephfs-consistency kernel/virtual-disk`,
  "components/ups": "7-ups",
  "components/volumes":
    "5-chart-volumes 9-growth 5-data-guards 5-local-and-shared 5-local-volumes 5-volumes",
  "components/web":
    "5-acme 5-routes-and-clients 5-web 5-wildcard-certificate 7-access 7-foreign-ingress 7-isolation",
  devices: `4-maas ${power}`,
  inventory: "0-twin-isolation 1-first-up 9-first-site",
  lab: "0-twin 0-twin-isolation 1-first-up",
  "lab/machine": "kernel/arm64 kernel/only-host kernel/worker kernel/workstation",
  "lab/plugins": "2-preview-matches-up 5-chart-life",
  program: "1-installed-package 5-library-and-jobs 9-first-site",
  provider: `2-host-kinds 2-preview-matches-up 2-tampering-core 5-secret-leaks 6-interruptions 6-killed-engine
    6-lockout 6-transient-units 9-released-versions`,
  sdk: "5-library-and-jobs",
  stacks: "1-first-up 5-examples",
  "test/kernel/support": "kernel/worker",
  "test/lab/support": "1-application-life 1-first-up",
  "test/support": "5-backup-copy 5-container-fields 5-library-and-jobs",
  types: "5-library-and-jobs",
};

function filesOfPath(path: string): string[] {
  if (!isShared(path)) return [];
  const [folder = ""] = Object.keys(filesByFolder)
    .filter((folder) => path.startsWith(`${folder}/`))
    .sort((one, other) => other.length - one.length);
  return namesIn(filesByFolder[folder]);
}

/** The files that the table names for these paths, and those that are among the paths themselves. */
export function filesConcerned(files: readonly SuiteFile[], paths: readonly string[]): SuiteFile[] {
  const names = new Set(paths.flatMap(filesOfPath));
  return files.filter(
    (file) => names.has(file.name) || ownPaths(file).some((path) => paths.includes(path)),
  );
}

/**
 * The paths that differ from a commit, with uncommitted changes.
 * @param since @default where the branch has left its upstream, or else HEAD
 * @throws Error if there is no such commit
 */
export function changedPaths(checkout: string, since = forkPoint(checkout)): string[] {
  return [
    git(checkout, "diff", "-z", "--name-only", "--no-renames", "--end-of-options", since, "--"),
    git(checkout, "ls-files", "-z", "--others", "--exclude-standard"),
  ].flatMap((list) => list.split("\0").filter(Boolean));
}

function forkPoint(checkout: string): string {
  try {
    return git(checkout, "merge-base", "HEAD", "@{upstream}").trim();
  } catch {
    return "HEAD";
  }
}
