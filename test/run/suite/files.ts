import { readdirSync } from "node:fs";
import { join } from "node:path";

/** These create their own sites, and get the machine to themselves. All other files expect the converged lab. */
export const withOwnSite: ReadonlySet<string> = new Set([
  "kernel/arm64",
  "kernel/cephfs-consistency",
  "kernel/nas",
  "kernel/network-policies",
  "kernel/nfs",
  "kernel/virtual-disk",
  "kernel/worker",
  "lab/0-twin-isolation",
  "lab/2-host-kinds",
  "lab/4-maas",
  "lab/5-application-upgrades",
  "lab/5-backup-copy",
  "lab/5-builds",
  "lab/5-compose-migration",
  "lab/5-container-fields",
  "lab/5-docker-migration",
  "lab/5-library-and-jobs",
  "lab/5-local-and-shared",
  "lab/5-local-volumes",
  "lab/5-logs-and-metrics",
  "lab/5-parallel-releases",
  "lab/5-routes-and-clients",
  "lab/5-scripts",
  "lab/5-single-node",
  "lab/5-slow-images",
  "lab/6-32-bit-userland",
  "lab/6-interruptions",
  "lab/6-killed-engine",
  "lab/6-lockout",
  "lab/6-transient-units",
  "lab/7-access",
  "lab/7-firewall",
  "lab/7-foreign-ingress",
  "lab/7-ipv6-mesh",
  "lab/7-mesh-migration",
  "lab/7-mesh-relay",
  "lab/7-two-storage-hosts",
  "lab/7-ups",
  "lab/8-expired-certificates",
  "lab/9-ceph-upgrade",
  "lab/9-first-site",
  "lab/9-kubernetes-upgrade",
  "lab/9-moving-databases",
  "lab/9-released-versions",
]);

/** Leaves nothing of the lab, so it is the last file that uses it. */
const destroysLab = "lab/9-destroy";

/** The names of all test files, such as "lab/5-web", in an order that needs the lab only once. */
export function suiteFiles(root: string): string[] {
  const names = ["lab", "kernel"].flatMap((project) =>
    readdirSync(join(root, "test", project))
      .filter((file) => file.endsWith(".test.ts"))
      .sort()
      .map((file) => `${project}/${file.slice(0, -".test.ts".length)}`),
  );
  const rank = (name: string) => (withOwnSite.has(name) ? 2 : name === destroysLab ? 1 : 0);
  return names.sort((one, other) => rank(one) - rank(other));
}

/**
 * The files whose name contains one of the words.
 * @throws Error if a word matches none
 */
export function filesMatching(files: readonly string[], words: readonly string[]): string[] {
  const unknown = words.find((word) => !files.some((file) => file.includes(word)));
  if (unknown !== undefined)
    throw new Error(`no test file has "${unknown}" in its name; --report lists the files`);
  return files.filter((file) => words.some((word) => file.includes(word)));
}
