/**
 * A site that a released version has converged is taken over by this one, in the same folder, as
 * after a `git pull`. The old program is built from the repository's history; hosts and mirror are
 * those of this version's lab. The test creates a twin for each version, and removes it. Not proved
 * here: several nodes, NFS, and the lock files that the old versions wrote.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { addressesIn } from "../support/own-site";
import { takeOver } from "../support/released";
import { releasedProject, releasedSite } from "../support/released-project";
import { eventually, LabSite } from "../support/site";

const stack = "released";
const at = (n: number) => addressesIn(stack, n);
const declare = (inventory: object) =>
  LabSite.declare(stack, stringify(inventory, { aliasDuplicateObjects: false }));
const long = { timeout: 3_600_000 };

const chart = { namespace: "visits", chart: "charts/visits", values: { replicas: 1 } };
const visits = { ...chart, page: { name: "visits", service: "visits", port: 80 } };
// With O_DIRECT, the old version's backup would be corrupt, as CHANGELOG.md says.
const { db } = guestbook.programs;
const buffered = { ...db, command: [...db.command, "--innodb-data-file-buffering=ON"] };
const expose = { port: 8000, service: "guestbook", servicePort: 8080 };
const book = { ...guestbook, expose, programs: { ...guestbook.programs, db: buffered } };
const backups = { to: "gate:/srv/backups", folders: ["/srv/home"] };
const sinceVolumes = {
  kubernetes: { version: "v1.36.8", containerd: "2.3.9" },
  volumes: { class: "shared" },
  web: { domain: "home.internal", certificates: "own" },
  monitoring: {},
  backups,
  releases: { visits },
};

/** Each has the versions that were its defaults, and the sections that it knew. */
const released = [
  { commit: "16216da", ceph: "18.2.7", sections: { kubernetes: { version: "v1.36.2" } } },
  { commit: "0be9962", ceph: "18.2.7", sections: sinceVolumes },
  {
    commit: "1f7d07b2",
    ceph: "20.2.4",
    sections: {
      ...sinceVolumes,
      backups: { ...backups, releases: { book: {} } },
      releases: { visits, book },
    },
  },
];

describe.each(released)("a site of $commit", long, ({ commit, ceph, sections }) => {
  const hasBackups = "backups" in sections;
  const hasDatabase = "releases" in sections && "book" in sections.releases;
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: {
      gate: {
        architecture: "amd64",
        roles: ["load-balancer", ...(hasBackups ? ["monitoring"] : [])],
      },
      node: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] },
    },
    hosts: {
      gate: { class: "gate", ...at(10) },
      one: { class: "node", ...at(11), disks: ["/dev/disk/by-id/croft-one-disk0"] },
    },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    storage: {
      version: ceph,
      replicas: 1,
      filesystem: {
        name: "home",
        mountPoint: "/srv/home",
        directories: { visits: { owner: 65532 } },
      },
    },
    releases: { visits: { ...chart, expose: { port: 80, nodePort: 30080 } } },
    ...sections,
  };

  let project: string;
  let site: LabSite;
  const { must, rows } = bookOn(() => site, stack);
  const visit = async () => {
    const page = await eventually("the web app", 300, () =>
      site
        .on("gate", `curl -sf --noproxy '*' -m 5 http://${at(11).mesh}:30080/`)
        .catch(() => undefined),
    );
    return Number(/visit <b>(\d+)<\/b>/.exec(page)![1]);
  };
  /** What would differ if the mesh, the cluster or Ceph were created anew. */
  const identity = () =>
    site.on(
      "one",
      `wg show wg0 public-key; sha256sum /etc/kubernetes/pki/ca.crt; ls /var/lib/ceph
      kubectl --kubeconfig /etc/kubernetes/admin.conf get namespace kube-system visits -o jsonpath={..uid}`,
    );

  beforeAll(async () => {
    declare(inventory);
    project = releasedProject(commit, stack);
    // The steps of the changelog. The lab reads this inventory, and the old version has its copy.
    const required = { containerd: "2.2.0", parallelReleases: 2 };
    declare({ ...inventory, kubernetes: { ...required, ...sections.kubernetes } });
    site = await releasedSite(project, stack);
    await site.up();
  }, long.timeout);
  afterAll(async () => {
    await LabSite.remove(stack);
    rmSync(project, { recursive: true });
  });

  test("is taken over as its preview shows, with its data and its identity", async () => {
    await site.on("one", "echo in the backup >/srv/home/visits/note");
    if (hasDatabase) await rows("in the backup");
    if (hasBackups) await site.on("one", "systemctl start croft-backup");
    await site.on("one", "echo after the backup >/srv/home/visits/note");
    const expectedRows = hasDatabase && (await rows("after the backup"));
    const [count, before] = [await visit(), await identity()];

    await takeOver(site, project);
    await site.quiet(300);
    expect(await identity()).toBe(before);
    // The probes of monitoring count as visits too.
    expect(await visit()).toBeGreaterThan(count);
    expect(await site.on("one", "cat /srv/home/visits/note")).toBe("after the backup\n");
    // The application logs in with its generated secret.
    if (hasDatabase) expect(await rows()).toEqual(expectedRows);
  });

  if (hasBackups)
    test("restores the files of its old backup", async () => {
      await must("restore", "one", "/srv/home/visits", "--to", "/var/tmp/old", "--yes");
      expect(await site.on("one", "find /var/tmp/old -name note -exec cat {} +")).toBe(
        "in the backup\n",
      );
    });

  if (hasDatabase)
    test("restores a release from its old backup", async () => {
      expect(await must("restore", "--release", "book", "--yes")).toContain(
        "Croft 0.1.0 has made it, so it may be corrupt if it has a database that ran on one.",
      );
      expect(await rows()).toEqual(["in the backup"]);
    });
});
