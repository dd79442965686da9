/**
 * Local volumes of charts, and on a second disk, on the site that `init` writes. Each test
 * continues where the one before has ended. The disk is a bind mount in /etc/fstab.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { guestbook } from "../support/applications";
import { ledgerOn } from "../support/ledger";
import { preparation, RecoverySite, yesTo } from "../support/recovery";

const site = new RecoverySite("claims", ["nuc", "nas", "spare"]);
const ledger = ledgerOn(site);
const { croft, kubectl } = site;
const long = { timeout: 3_600_000 };
const patiently = { timeout: 120_000, interval: 2000 };
beforeAll(() => site.create({ images: [applicationRecipes.postgres] }));
afterAll(() => site.remove());

const bookRows = async (line?: string) =>
  (await site.rows(["book/guestbook"], line))["book/guestbook"];
const bookVolume = "releases.book.programs.db.volumes./var/lib/mysql";
const nodesOf = async (namespace: string) => [
  ...new Set((await kubectl(`-n ${namespace} get pods -o jsonpath={..nodeName}`)).split(" ")),
];
const addDisk = (machine: string) =>
  site.machines.on(
    machine,
    "mkdir -p /var/big /mnt/big; echo /var/big /mnt/big none bind,nofail >>/etc/fstab; mount /mnt/big",
  );

test("a chart gets volumes on the default host, and all its pods run there", long, async () => {
  await site.init(["nuc", "nas"]);
  ledger.declare();
  site.edit({ "releases.book": guestbook });
  await site.firstUp();
  await ledger.write("first");
  await bookRows("first");
  await site.machines.on("nuc", "test -f /srv/croft-local/ledger/data-db-0/data/PG_VERSION");
  expect([await nodesOf("ledger"), await nodesOf("book")]).toEqual([["nuc"], ["nuc"]]);
  await site.expectEmptyPreview();
  expect(await croft("status")).toMatch(/(\d) volumes in use, \1 covered/);
});

test("deleted claims come back with their data", async () => {
  await kubectl("-n ledger delete pvc --all --wait=false");
  await kubectl("-n ledger delete pod db-0");
  await site.up();
  await ledger.expectData(["first"]);
});

test(
  "no run starts a chart after its restore was killed, until that is repeated",
  long,
  async () => {
    await croft("backup --release ledger");
    const mv = "/usr/local/bin/mv";
    await site.machines.on(
      "nuc",
      `cat >${mv} <<'END'; chmod +x ${mv}
#!/bin/sh
/usr/bin/mv "$@" || exit
case $* in *data-db-0/before-restore-*) kill -KILL $PPID ;; esac
END`,
    );
    await croft("! restore --release ledger --yes");
    await site.machines.on("nuc", `rm ${mv}`);
    const advice = /may be half written, since `npx croft (restore .*)` has not finished/;
    expect(await croft("preview")).toMatch(advice);
    const [, repetition] = advice.exec(await croft("! up --yes -- --skip-preview"))!;
    expect(await kubectl("-n ledger get pods -o name")).toBe("");
    await croft(`${repetition} --yes`);
    await ledger.expectData(["first"]);
    await site.expectEmptyPreview();
  },
);

test("`move` takes a chart to another host's disk, and a volume to its own host's", async () => {
  for (const machine of ["nuc", "nas"]) await addDisk(machine);
  site.edit({
    "releases.ledger.host": "nas",
    "releases.ledger.disk": "/mnt/big",
    [bookVolume]: { size: "1Gi", disk: "/mnt/big" },
  });
  expect(await croft("! up --yes -- --skip-preview")).toContain(
    "ledger/data-db-0 on nas:/mnt/big, but its data are on nuc",
  );
  expect(await croft("move --yes")).toContain("The state of home is in the backups");
  await ledger.expectData(["first"]);
  expect(await bookRows()).toEqual(["first"]);
  expect(await nodesOf("ledger")).toEqual(["nas"]);
  await site.machines.on(
    "nuc",
    "test -d /var/big/croft-volumes/book/db-var-lib-mysql/data/guestbook",
  );
  await site.up();
  await site.expectEmptyPreview();
});

test("there, its upgrade is backed up and rolled back", async () => {
  const file = "datacentre/ledger/chart/Chart.yaml";
  const former = site.user.read(file);
  site.user.write(file, former.replace("version: 1.0.0", "version: 1.1.0"));
  expect(await site.up()).toContain("backed up first");
  await ledger.write("converted");
  site.user.write(file, former);
  expect(await croft("rollback ledger --yes")).toContain(
    "The Secret ledger gets the generated values",
  );
  await ledger.expectData(["first"]);
});

test("without the disk, the pods and the backup wait", async () => {
  for (const machine of ["nuc", "nas"]) await site.machines.on(machine, "umount /mnt/big");
  await kubectl("-n ledger delete pod db-0");
  await expect
    .poll(() => kubectl("-n ledger events --for pod/db-0"), patiently)
    .toContain("hostPath type check failed");
  const backup = croft("backup --release book");
  expect(await croft("! status")).toContain("ledger: its pod waits for /mnt/big on nas");
  await expect
    .poll(
      () =>
        site.machines.on("nuc", "flock -n /var/lib/croft/backups/releases.lock true || echo busy"),
      patiently,
    )
    .toBe("busy\n");
  for (const machine of ["nuc", "nas"])
    expect(await site.machines.on(machine, "sleep 3; ls -A /mnt/big; mount /mnt/big")).toBe("");
  await backup;
  await ledger.expectData(["first"]);
});

test("the volume of a dead disk is restored to the system disk, as the refusal advises", async () => {
  await bookRows("too late");
  await site.machines.on("nuc", "umount /mnt/big");
  site.edit({ [bookVolume]: "1Gi" });
  const [advice] = /restore --release book --stack home/.exec(await croft("! preview"))!;
  await croft(`${advice} --yes`);
  await site.up();
  expect(await bookRows()).toEqual(["first"]);
});

test(
  "`host replace` brings back a chart's volumes on a second disk, with its password",
  long,
  async () => {
    await site.machines.on("nuc", "rm -r /var/big/*; mount /mnt/big");
    site.edit({ "releases.ledger.host": undefined });
    await croft("move --yes");
    await ledger.write("second");
    await site.start("nuc");
    await site.machines.lab("fault", "crash", "nuc");
    await addDisk("spare");
    await croft(
      `host replace nuc me@${site.addressOf("spare")}`,
      ...preparation,
      yesTo("Replace nuc?"),
    );
    site.controlPlane = "spare";
    await ledger.expectData(["first", "second"]);
    expect(await bookRows()).toEqual(["first"]);
    await site.machines.on(
      "spare",
      "test -f /var/big/croft-volumes/ledger/data-db-0/data/PG_VERSION",
    );
    await site.expectEmptyPreview();
  },
);
