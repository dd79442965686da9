/**
 * Virtual disks: their resources and refusals. That kernels and Ceph apply them is shown in
 * test/kernel/virtual-disk.
 */
import { beforeEach, expect, test } from "vitest";
import { planOff } from "#commands/power/plan";
import { planBackups } from "#components/data/backups/plan";
import { cephKey } from "#components/storage/keys";
import { kind as image } from "#components/storage/kinds/ceph-disk-image/kind";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { ancestors, difference } from "../../support/graph";
import { recordingOf, siteOf, stackDocument } from "../../support/stacks";
import { access, FakeSession } from "../kubernetes/fake-session";
import { documents } from "./golden-cluster";

function labWith(host: string, erase: string[] = []) {
  const lab = stackDocument("lab");
  const virtualDisks = { vault: { size: "2Ti", host, mountPoint: "/srv/vault" } };
  return { ...lab, storage: { ...(lab["storage"] as object), virtualDisks, erase } };
}

const own = "storage-disks-vault";
const mount = "croft:storage:CephDiskMount";
const clientOn = (host: string) => `croft:storage:CephClient ${own}.${host}`;

beforeEach(clearClusterCache);

test("a move keeps image and mount, and revokes the former host's key", async () => {
  const before = await recordingOf(labWith("gate"));
  const after = await recordingOf(labWith("node2", ["vault"]));
  expect(difference(before.resources, after.resources)).toMatchObject({
    added: [clientOn("node2")],
    removed: [clientOn("gate")],
  });
  expect(before.lookUp(image.type, own).inputs).toMatchObject({ sizeGiB: 2048, erase: false });
  expect(after.lookUp(image.type, own).inputs).toMatchObject({ host: "node2", erase: true });
  expect(before.lookUp(mount, own).secrets).toEqual(["key"]);
  expect([...ancestors(before.resources).get(`${mount} ${own}`)!]).toEqual(
    expect.arrayContaining([
      clientOn("gate"),
      `${image.type} ${own}`,
      "croft:storage:CephHealth storage",
    ]),
  );
  expect(cephKey("seed", "gate")).not.toBe(cephKey("seed", "node2"));
});

const live = {
  members: [access("node1")],
  disk: "vault",
  sizeGiB: 5,
  lockable: true,
  host: "gate",
  hostAway: false,
  erase: false,
};

test.each<[object, string[]]>([
  [{ sizeGiB: 6, hostAway: true }, []],
  [{ host: "nuc" }, []],
  [
    { sizeGiB: 4 },
    [
      "it cannot shrink; write `size: 5Gi` in storage.virtualDisks.vault, or copy its files to a new, smaller disk",
    ],
  ],
  [
    { host: "nuc", hostAway: true },
    [
      "nuc is offline or stopped, so it cannot take it over; write `host: gate` in storage.virtualDisks.vault until it is back",
    ],
  ],
])("refusals of %j", async (edit, refusals) =>
  expect(await image.refuse!(new FakeSession({}), { ...live, ...edit }, live)).toEqual(refusals),
);

test("an image is not deleted unless storage.erase allows it", async () => {
  const osdDump = { ...documents.osdDump, pools: [{ pool_name: "virtual-disks" }] };
  const session = new FakeSession({ node1: { stdout: JSON.stringify({ ...documents, osdDump }) } });
  await expect(image.delete(session, live)).rejects.toThrow("storage.erase");
  expect(session.ran).toEqual([]);
});

test("a host that goes off after Ceph unmounts its disk first", () => {
  const site = siteOf(labWith("gate"));
  expect(planOff(site, site.hosts, true).slice(1, 3)).toMatchObject([
    { act: "settle", hosts: [{ name: "gate" }] },
    { act: "shut down", hosts: [{ name: "node1" }, { name: "node2" }, { name: "node3" }] },
  ]);
});

test("its host backs it up", () => {
  const backups = { to: "/srv/home/backups", folders: ["/srv/vault"] };
  const plans = planBackups(siteOf({ ...labWith("gate"), backups }));
  expect(plans[0]).toMatchObject({ host: { name: "gate" }, folders: ["/srv/vault"], exclude: [] });
});
