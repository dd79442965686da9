/**
 * docs/guides/growing.md: one machine becomes two, and then three with Ceph, under MariaDB and a
 * chart's PostgreSQL.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { stackPaths } from "#lab/paths";
import { guestbook } from "../support/applications";
import { ledgerOn } from "../support/ledger";
import { confirmUpdate, preparation, RecoverySite, yesTo } from "../support/recovery";

const machines = ["nuc", "nas", "tower"];
const site = new RecoverySite("growth", machines);
const ledger = ledgerOn(site);
const { croft, kubectl, addressOf } = site;
const long = { timeout: 3_600_000 };
const { storage } = parse(
  /^storage:[^`]*/m.exec(readFileSync("docs/guides/ceph.md", "utf8"))![0],
) as {
  storage: object;
};
beforeAll(() => site.create({ images: [applicationRecipes.postgres], storage }));
afterAll(() => site.remove());

const stages = ["one", "two", "three", "ceph"];

/** Adds the row of this stage to both databases, and compares all. */
async function sign(stage: string): Promise<void> {
  const all = stages.slice(0, stages.indexOf(stage) + 1);
  expect(await site.rows(["book/guestbook"], stage)).toEqual({ "book/guestbook": all });
  await ledger.write(stage);
  await ledger.expectData(all);
}

async function add(machine: string, roles = ""): Promise<void> {
  await croft(
    `host add me@${addressOf(machine)}${roles}`,
    ...preparation,
    yesTo("to the inventory?"),
    confirmUpdate,
  );
  await kubectl("-n croft-web rollout status daemonset/croft-web --timeout=300s");
}

test("one machine runs a chart and a release from images", long, async () => {
  await site.init(["nuc"]);
  ledger.declare();
  site.edit({ "releases.book": guestbook });
  await site.firstUp();
  await sign("one");
  await croft("backup --release ledger");
});

test("a second one joins without a restart, and gets the backups", long, async () => {
  const pods = () => kubectl("-n ledger get pods -o jsonpath='{.items[*].metadata.uid}'");
  const before = await pods();
  await add("nas");
  expect(await pods()).toBe(before);
  const [copy] = /^ssh .* tar .*/m.exec(readFileSync("docs/guides/growing.md", "utf8"))!;
  await site.user.type(
    copy
      .replace("192.168.1.11", addressOf("nuc"))
      .replace("192.168.1.12", addressOf("nas"))
      .replaceAll("ssh ", "ssh -i ~/.ssh/croft_ed25519 -o StrictHostKeyChecking=accept-new "),
  );
  site.edit({ "backups.to": "nas:/srv/backups", "dns.hosts": ["nuc", "nas"] });
  await site.up();
  await site.machines.on("nuc", "rm -r /srv/backups");
  await ledger.write("mistake");
  await croft("restore --release ledger --yes");
  await sign("two");
  await croft("status");
});

test("three are control planes", long, async () => {
  site.edit({ "hosts.nas.roles": [] });
  await site.up();
  site.edit({ "hosts.nas.roles": ["control-plane", "worker"] });
  await add("tower", ",control-plane,worker");
  await sign("three");
  expect(await croft("status")).toContain("etcd healthy on 3 of 3");
});

test("they get Ceph", long, async () => {
  for (const name of machines)
    site.edit({
      [`hosts.${name}.roles`]: ["control-plane", "worker", "storage"],
      [`hosts.${name}.disks`]: [`/dev/disk/by-id/croft-${name}-disk0`],
    });
  // The mirror may have another patch release than the page names.
  const overlay = parse(readFileSync(stackPaths(".", "growth").overlay, "utf8")) as {
    storage?: { version: string };
  };
  site.edit({ storage: { ...storage, ...overlay.storage }, "storage.failover.afterSeconds": 60 });
  await site.up();
  await ledger.expectData(stages.slice(0, 3));
});

test("the volumes move to the CephFS, and are backed up there", long, async () => {
  site.edit({ volumes: {} });
  await croft("move --yes");
  await site.up();
  await sign("ceph");
  await site.machines.on("tower", "test -f /srv/home/volumes/ledger/data-db-0/data/PG_VERSION");
  await croft("backup --release ledger");
  await site.expectEmptyPreview();
});

test("PostgreSQL fails over with all its rows", long, async () => {
  const nodeOfDatabase = () => kubectl("-n ledger get pod db-0 -o jsonpath={.spec.nodeName}");
  const lost = await nodeOfDatabase();
  await site.machines.lab("fault", "crash", lost);
  site.controlPlane = machines.find((name) => name !== lost)!;
  await expect.poll(nodeOfDatabase, { timeout: 600_000, interval: 5000 }).not.toBe(lost);
  await ledger.expectData(stages, 600);
  expect(await site.rows(["book/guestbook"])).toEqual({ "book/guestbook": stages });
});
