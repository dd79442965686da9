/**
 * A local volume beside one on CephFS, and moves between the two kinds, on one node. The test
 * creates this twin, and removes it. Each test continues where the one before has ended.
 * storage/local-volumes has what needs two nodes.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { shellRelease } from "../support/data-site";
import { nameOldMachine } from "../support/old-machine";
import { addressIn } from "../support/own-site";
import { LabSite } from "../support/site";

const stack = "mixed";
const address = addressIn(stack, 11);
const claim = "book/db-var-lib-mysql";
const folder = mkdtempSync(join(tmpdir(), "croft-mixed-"));
const long = { timeout: 2_400_000 };

function declare(database: "local" | "shared"): void {
  const { programs } = guestbook;
  const volume = database === "local" ? { size: "1Gi", local: true } : "1Gi";
  const db = { ...programs.db, volumes: { "/var/lib/mysql": volume } };
  const disks = ["/dev/disk/by-id/croft-one-disk0"];
  const inventory = {
    site: stack,
    defaults: 2027,
    classes: { box: { architecture: "amd64", roles: ["control-plane", "worker", "storage"] } },
    hosts: { one: { class: "box", address, mesh: "10.66.0.11", disks } },
    mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    kubernetes: { version: "v1.36.8", containerd: "2.3.9", parallelReleases: 2 },
    storage: { version: "20.2.4", replicas: 1, filesystem: { mountPoint: "/srv/home" } },
    backups: { to: "one:/srv/backups", folders: ["/etc/ssh"], releases: { book: {} } },
    releases: { book: { ...guestbook, programs: { ...programs, db, files: shellRelease(":") } } },
  };
  LabSite.declare(stack, stringify(inventory));
}

let site: LabSite;
beforeAll(async () => {
  declare("shared");
  site = await LabSite.raise(stack);
  nameOldMachine(site, stack, address, folder);
}, long.timeout);
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await LabSite.remove(stack);
});

const { must, kubectl, rows, refusal } = bookOn(() => site, stack);
async function inFiles(text: string): Promise<string> {
  await kubectl("rollout status deployment/files --timeout=170s");
  return kubectl(`exec deployment/files -c files -- sh -c '${text}'`);
}
const claims = () => kubectl("get pvc -o jsonpath={..metadata.name}");

test(
  "a database moves to its node's disk, where a backup of the shared one restores",
  long,
  async () => {
    const shared = await rows("on CephFS");
    await must("backup", "--release", "book");
    const expected = await rows("before the move");
    declare("local");
    expect(await refusal()).toContain(`npx croft move --stack ${stack}`);
    expect(await must("move", "--yes")).toContain(`${claim} moves from shared storage to one.`);
    expect([await rows(), await claims()]).toEqual([expected, "files-data"]);
    await site.quiet(120);
    await must("restore", "--release", "book", "--yes");
    expect(await rows()).toEqual(shared);
  },
);

test("`import --data` copies a database into a local volume", long, async () => {
  const expected = await rows("on the old machine");
  await kubectl("scale deployment/db --replicas=0");
  await kubectl("wait --for=delete pod -l app.kubernetes.io/name=db --timeout=170s");
  await site.on("one", `cp -a /srv/croft-local/${claim}/data /srv/old`);
  await kubectl("scale deployment/db --replicas=1");
  await rows("replaced by the import");
  await must("import", "--data", "old:/srv/old", "book:/var/lib/mysql", "--yes");
  expect(await rows()).toEqual(expected);
});

test("one backup has both kinds, and restores after the move back", long, async () => {
  const expected = await rows("on the local volume");
  await inFiles("echo kept >/data/note");
  await must("backup", "--release", "book");
  const later = await rows("after the backup");
  await inFiles("echo later >/data/note");
  declare("shared");
  await must("move", "--yes");
  expect([await rows(), await claims()]).toEqual([later, "db-var-lib-mysql files-data"]);
  await site.up();
  await must("restore", "--release", "book", "--yes");
  expect([await rows(), await inFiles("cat /data/note")]).toEqual([expected, "kept\n"]);
});
