/**
 * `--changed`: the files of the suite that a change concerns. Imports cannot tell, since every lab
 * runs the whole program.
 */
import { namesIn, type SuiteFile } from "./files";
import { isShared, ownPathsOf } from "./fingerprint";
import { git } from "./git";
import { slowIntegrationTests } from "./slow-integration";

const upgrades = `applications/application-life upgrades/application-upgrades
  applications/chart-life backups/operation-pairs upgrades/postgres-upgrade`;
const backups = `backups/backup-copy backups/hosts backups/bad-days backups/database-restore
  backups/large-volumes storage/local-volumes backups/release-backups recovery/intruder
  backups/paused-backups backups/paused-on-cephfs storage/data-rules`;
const migrations = "applications/compose-migration applications/docker-migration";
const takeovers = `upgrades/moving-databases upgrades/released-builds upgrades/released-rollback
  upgrades/released-versions upgrades/released-backups upgrades/released-init-site
  upgrades/released-plain-site`;
const recovery = `recovery/recovery recovery/lost-only-host recovery/lost-control-plane
  recovery/running-host recovery/intruder recovery/storage-hosts recovery/lost-ceph`;
const power = "operation/power-off-on operation/stopped-host";

/**
 * By folder. For a path, only the longest folder that contains it counts, and "" has the files at
 * the top level.
 */
export const filesByFolder: Readonly<Record<string, string>> = {
  "": "setup/installed-package setup/installations setup/first-site",
  artifacts: "applications/container-fields setup/first-site",
  charts: `applications/container-fields applications/examples applications/image-releases
    applications/kafka applications/cassandra`,
  commands: "applications/application-life setup/first-site",
  "commands/alert": "operation/alerts operation/logs-and-metrics",
  "commands/backup": `${backups} setup/plain-pulumi`,
  "commands/check": "setup/first-site",
  "commands/containers": "setup/first-site",
  "commands/drill": `applications/application-life upgrades/application-upgrades
    upgrades/postgres-upgrade`,
  "commands/engine": `setup/first-site recovery/recovery storage/local-volumes
    upgrades/application-upgrades applications/failures`,
  "commands/host": recovery,
  "commands/import": migrations,
  "commands/init": "setup/first-site setup/fresh-machines setup/pi-machines",
  "commands/lock": "applications/container-fields setup/first-site",
  "commands/logs": "operation/logs-and-metrics",
  "commands/maas": "setup/maas",
  "commands/move": `storage/chart-volumes setup/growth storage/local-and-shared
    storage/local-volumes backups/operation-pairs`,
  "commands/outdated": "upgrades/application-upgrades",
  "commands/patch": "operation/patch",
  "commands/peer": "web/access network/mesh-relay",
  "commands/picture": "",
  "commands/power": power,
  "commands/recover": recovery,
  "commands/restart": "applications/hung-applications",
  "commands/restore": `${backups} cluster/hardening`,
  "commands/rollback": `${upgrades} upgrades/released-rollback`,
  "commands/secret": "setup/first-site",
  "commands/status": `operation/hazards operation/status storage/data-guards
    applications/hung-applications`,
  "commands/trust": "setup/fresh-machines setup/pi-machines",
  "commands/up": "applications/failures builds/builds setup/first-site recovery/recovery",
  "commands/update": "upgrades/application-upgrades upgrades/postgres-upgrade setup/first-site",
  components: `setup/first-up preview/preview-matches-up preview/reverted-inventory setup/destroy
    setup/first-site preview/plain-previews`,
  "components/data/backups": `${backups} ${takeovers}`,
  "components/addons/builds":
    "builds/builder builds/builds builds/dockerfiles upgrades/released-builds",
  "components/addons/dns": "network/dns",
  "components/site/health": "operation/patch operation/status",
  "components/host": `hosts/host-kinds preview/drift-core cluster/memory-and-old-state
    hosts/32-bit-userland hosts/lockout network/firewall network/isolation upgrades/debian-upgrade
    hosts/ubuntu-userland kernel/only-host kernel/worker`,
  "components/kubernetes": `preview/drift-cluster cluster/worker-join-leave preview/bulk-deletion
    cluster/cluster-outage cluster/dead-host cluster/lost-cluster-state storage/node-guards
    cluster/certificate-renewal cluster/cluster-options cluster/expired-certificates
    cluster/hardening upgrades/kubernetes-upgrade kernel/arm64 applications/scratch-files`,
  "components/data/lifecycle": `${upgrades} ${backups} storage/soak`,
  "components/data/recovery": `${upgrades} ${backups} storage/soak`,
  "components/common": "setup/first-up",
  "components/loadbalancer": "network/ports network/virtual-ip",
  "components/addons/logs": "operation/logs-and-metrics",
  "components/addons/maas": "setup/maas",
  "components/mesh": `hosts/lockout web/access network/ipv6-mesh network/mesh-migration
    network/mesh-relay`,
  "components/addons/metrics-server": "operation/monitoring",
  "components/addons/monitoring":
    "operation/alerts operation/logs-and-metrics operation/monitoring",
  "components/migrations": takeovers,
  "components/addons/network-policies": `network/isolation kernel/network-policies preview/plain-previews
    upgrades/released-init-site upgrades/released-plain-site`,
  "components/data/nfs": "kernel/nas kernel/nfs kernel/nfs-volumes",
  "components/site/partial-runs": "applications/failures",
  "components/addons/ports": "network/ports",
  "components/addons/power": power,
  "components/addons/registries": "applications/container-fields",
  "components/releases": `storage/data-rules applications/chart-changes applications/chart-failures
    ${upgrades} storage/data-guards applications/home-assistant
    applications/hung-applications applications/image-releases applications/library-and-jobs
    applications/parallel-releases setup/single-node applications/slow-images preview/killed-releases
    applications/failures`,
  "components/scripts": "hosts/scripts",
  "components/addons/service-addresses": "network/ports web/routes-and-clients",
  "components/storage": `preview/drift-ceph storage/failover storage/cephfs-consistency
    storage/node-guards storage/object-storage storage/two-storage-hosts storage/soak
    upgrades/ceph-upgrade upgrades/moving-databases kernel/cephfs-consistency kernel/virtual-disk`,
  "components/addons/ups": "operation/ups",
  "components/data/volumes": `storage/chart-volumes setup/growth storage/data-guards
    storage/local-and-shared storage/local-volumes storage/volumes`,
  "components/addons/web": `web/acme web/routes-and-clients web/web web/wildcard-certificate web/access web/ways-in
    web/foreign-ingress network/isolation`,
  devices: `setup/maas ${power}`,
  inventory: "twin/isolation setup/first-up setup/first-site setup/shared-stacks",
  lab: "twin/twin twin/isolation setup/first-up setup/pi",
  "lab/machine": `kernel/arm64 kernel/arm64-control-plane kernel/arm64-release kernel/only-host kernel/worker
    kernel/workstation`,
  "lab/plugins": "preview/preview-matches-up applications/chart-life",
  program: `setup/installed-package setup/installations applications/library-and-jobs
    setup/first-site setup/plain-pulumi`,
  provider: `hosts/host-kinds preview/preview-matches-up preview/drift-core preview/secret-leaks
    preview/interruptions preview/killed-engine hosts/lockout hosts/transient-units
    upgrades/released-versions`,
  "provider/ownership": `setup/plain-pulumi ${recovery} upgrades/released-versions`,
  sdk: "applications/library-and-jobs setup/shared-stacks",
  stacks: `upgrades/renovate setup/first-up setup/pi setup/optiplex setup/trio setup/towers setup/maas-example
    applications/examples`,
  "test/kernel/support": "kernel/worker",
  "test/lab/support": "applications/application-life setup/first-up",
  "test/support": `backups/backup-copy applications/container-fields applications/library-and-jobs`,
  types: "applications/library-and-jobs",
};

function filesOfPath(path: string): string[] {
  if (!isShared(path)) return [];
  const integrationTests = Object.entries(slowIntegrationTests)
    .filter(([, folders]) => folders.some((folder) => path.startsWith(`${folder}/`)))
    .map(([name]) => name);
  const [folder = ""] = Object.keys(filesByFolder)
    .filter((folder) => path.startsWith(`${folder}/`))
    .sort((left, right) => right.length - left.length);
  return [...integrationTests, ...namesIn(filesByFolder[folder])];
}

/**
 * The files that the table names for these paths, and those that have one of the paths as their
 * own.
 */
export function filesConcerned(
  checkout: string,
  files: readonly SuiteFile[],
  paths: readonly string[],
): SuiteFile[] {
  const names = new Set(paths.flatMap(filesOfPath));
  return files.filter((file) => names.has(file.name) || paths.some(ownPathsOf(checkout, file)));
}

/** The files for which HEAD has everything that their result depends on. */
export function committedFiles(checkout: string, files: readonly SuiteFile[]): SuiteFile[] {
  const paths = changedPaths(checkout, "HEAD");
  return paths.some(isShared)
    ? []
    : files.filter((file) => !paths.some(ownPathsOf(checkout, file)));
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
