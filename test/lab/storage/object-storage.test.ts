/**
 * A common S3 client uses the object storage. Gateways, pools and users that somebody has changed
 * by hand are shown and repaired, and removing a user keeps its buckets. Not proved here: that the
 * internet does not reach it, for which the firewall has network/firewall.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { playRound } from "../support/round";
import { eventually, LabSite } from "../support/site";
import { gone, row } from "../support/tampering";
import { ceph, stopUnits } from "../support/tamperings/storage/ceph";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");

/** A host with neither a gateway nor a balancer. */
const client = "node3";

function declare(...users: readonly string[]): void {
  const document = parseDocument(before);
  document.setIn(["storage", "objects"], { users });
  writeFileSync(inventory, document.toString());
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
  await site.on(
    client,
    "apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy install --no-install-recommends s3cmd",
  );
});
afterAll(async () => {
  await site.on(client, "apt-get -qy purge s3cmd; rm -f /root/*.s3cfg");
  writeFileSync(inventory, before);
  await site.up();
});

/** Writes the client's settings, one file for each user, from what the stack's outputs say. */
async function configure(): Promise<void> {
  const { host } = new URL(await site.output("objects"));
  const users = JSON.parse(await site.output("objectUsers")) as Record<
    string,
    { accessKey: string; secretKey: string }
  >;
  for (const [user, { accessKey, secretKey }] of Object.entries(users)) {
    const settings = [
      "[default]",
      `access_key = ${accessKey}`,
      `secret_key = ${secretKey}`,
      `host_base = ${host}`,
      `host_bucket = ${host}`,
      "use_https = False",
    ];
    await site.on(client, `printf '%s\\n' '${settings.join("' '")}' >/root/${user}.s3cfg`);
  }
}

/** What the client prints, errors included. */
const s3 = (user: string, args: string) =>
  site.on(client, `s3cmd -c /root/${user}.s3cfg --no-progress ${args} 2>&1 || true`);

test("a client uploads, lists, downloads and deletes", async () => {
  declare("photos", "backups");
  await site.up();
  expect(await site.preview()).toEqual([]);
  await configure();
  // The balancer needs some seconds to find the first gateway.
  await eventually("a bucket", 300, async () =>
    (await s3("photos", "mb s3://album")).includes("created") ? true : undefined,
  );
  await site.on(client, "echo hello >/tmp/note");
  await s3("photos", "put /tmp/note s3://album/note");
  expect(await s3("photos", "ls s3://album")).toMatch(/ 6 +s3:\/\/album\/note\n/);
  await s3("photos", "get --force s3://album/note /tmp/copy");
  expect(await site.on(client, "cat /tmp/copy; rm /tmp/copy /tmp/note")).toBe("hello\n");
  expect(await s3("backups", "ls s3://album")).toContain("403");
  await s3("photos", "del s3://album/note");
  expect(await s3("photos", "ls s3://album")).toBe("");
});

test("a bucket is made in any region", async () => {
  expect(await s3("photos", "--region=eu-central-1 mb s3://abroad")).toContain("created");
  expect(await s3("photos", "rb s3://abroad")).toContain("removed");
});

test("the home reaches it too", async () => {
  const answer = await site.fetch(await site.output("objects"));
  expect(answer).toContain("ListAllMyBucketsResult");
});

const user = "croft:storage:CephObjectUser";

test("what somebody has changed by hand is shown, and repaired", () =>
  playRound(site, [
    {
      title: "a user removed",
      host: "node1",
      command: ceph("radosgw-admin user rm --uid=backups"),
      rows: [gone(user, "storage-objects-backups")],
    },
    {
      title: "a user suspended, and without its keys",
      host: "node1",
      command: ceph(
        "radosgw-admin user suspend --uid=photos",
        `radosgw-admin key rm --uid=photos --access-key=$(radosgw-admin user info --uid=photos | sed -n "s/.*access_key.: .\\([0-9A-F]*\\).*/\\1/p")`,
      ),
      rows: [row(user, "storage-objects-photos", "accessKey", "secretKey", "settings[0]")],
    },
    {
      title: "a pool that takes a write with a single copy, and is never checked",
      host: "node1",
      command: ceph(
        "ceph osd pool set default.rgw.buckets.data min_size 1",
        "ceph osd pool set default.rgw.buckets.data noscrub true",
      ),
      rows: [
        row(
          "croft:storage:CephObjectStore",
          "storage-objects",
          'pools["default.rgw.buckets.data"].minimum',
          'settings["default.rgw.buckets.data"]',
        ),
      ],
    },
  ]));

test("a gateway that was stopped is shown, and started", () =>
  playRound(site, [
    {
      title: "a gateway stopped",
      host: "node2",
      // That of 20.2.4 hangs in its shutdown and is killed before it signs off, so Ceph misses it
      // only after a minute (`mgr_service_beacon_grace`).
      command: `${stopUnits("ceph-*@rgw.objects.*")}; sleep 75`,
      rows: [row("croft:storage:CephService", "storage-objects", "hosts[1]")],
    },
  ]));

test("a user that leaves the inventory loses its keys, and finds its buckets when it is back", async () => {
  declare("backups");
  await site.up();
  expect(await s3("photos", "ls")).toContain("403");
  declare("photos", "backups");
  await site.up();
  await configure();
  expect(await s3("photos", "ls")).toContain("s3://album");
});

test("without the section, and with the field that allows erasing, nothing is left", async () => {
  writeFileSync(inventory, before);
  await site.up();
  expect(await site.preview()).toEqual([]);
  const pools = await site.on("node1", "cephadm shell -- ceph osd pool ls 2>/dev/null");
  expect(pools).toContain("cephfs.home.data");
  expect(pools).not.toContain("rgw");
});
