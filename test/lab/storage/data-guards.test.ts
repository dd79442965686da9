/**
 * Edits of the inventory that would cost an application its data, and what preview, backup and
 * status make of them.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { book, DataSite, type Inventory, shellRelease } from "../support/data-site";
import { eventually, LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "guards";
let data: DataSite;
let rows: string[];
beforeAll(async () => {
  data = await DataSite.own(stack);
  rows = await data.rows("written before any edit");
});
afterAll(() => LabSite.remove(stack));

async function preview() {
  const { code, stdout, stderr } = await data.site.run("pulumi", ["preview", "--non-interactive"]);
  return { code, said: stdout + stderr };
}

/** For one test. The next `up` takes it back. */
const edit = (change: (document: Inventory) => void) => onTestFinished(data.edit(change));

test.each([
  ["/srv/share", "node1 has the data of book/db-var-lib-mysql"],
  ["/srv/croft", "the volumes of book/db-var-lib-mysql ("],
])(
  "NFS in %s, which would give the database an empty folder, is refused",
  async (directory, refusal) => {
    edit((document) => document.set("nfs", { host: "node1", mountPoint: "/srv/home", directory }));
    expect(await preview()).toEqual({ code: 1, said: expect.stringContaining(refusal) });
  },
);

function renameDatabase(document: Inventory, volume: unknown = "1Gi"): void {
  const { app, db } = book.programs;
  document.setIn(["releases", "book", "programs"], {
    app: { ...app, environment: { ...app.environment, DATABASE_HOST: "database" } },
    database: { ...db, volumes: { "/var/lib/mysql": volume } },
  });
}

test("a renamed container is refused, and keeps its rows with the name that the refusal gives", async () => {
  edit(renameDatabase);
  const advice = "`/var/lib/mysql: { size: 1Gi, name: db-var-lib-mysql }`";
  expect(await preview()).toEqual({ code: 1, said: expect.stringContaining(advice) });
  expect((await data.site.tryUp()).code).not.toBe(0);
  expect(await data.kubectl("-n book get deployments -o name")).not.toContain("database");
  data.edit((document) => renameDatabase(document, { size: "1Gi", name: "db-var-lib-mysql" }));
  await data.site.up();
  expect(await data.rows()).toEqual(rows);
});

test("a volume that is abandoned on purpose is listed, and keeps its last backup", async () => {
  await data.must("backup", "--release", "book");
  const undo = data.edit((document) => {
    renameDatabase(document);
    document.set("volumes", { abandon: ["book/db-var-lib-mysql"] });
  });
  await data.site.up();
  expect(await data.rows()).toEqual([]);
  expect(await data.must("backup", "--release", "book")).toMatch(
    /last backup of book\/db-var-lib-mysql/,
  );
  expect((await statusOf(data.site)).notes).toContainEqual(
    expect.objectContaining({
      subject: "volume book/db-var-lib-mysql",
      problem: expect.stringMatching(/^nothing uses it any more \(\d+ MiB\)$/),
    }),
  );
  undo();
  await data.site.up();
  expect(await data.rows()).toEqual(rows);
  await data.site.on("node1", "rm -rf /srv/croft/volumes/book/database-var-lib-mysql");
});

test("a renamed secret is warned of, fails the run and shows in the status, until the edit is undone", async () => {
  const undo = data.edit((document) => {
    const renamed = JSON.stringify(book).replaceAll(/(secret:|")database(?=[)"])/g, "$1password");
    document.setIn(["releases", "book"], JSON.parse(renamed));
  });
  const { code, said } = await preview();
  expect(code).toBe(0);
  expect(said).toMatch(
    /book\/db gets the secret book.password in place of book.database.*secret-changes/,
  );
  expect(said).not.toContain("book/app gets");
  const failed = await data.site.tryUp();
  expect(failed.code).not.toBe(0);
  expect(failed.output).toMatch(
    /book does not work after this edit: .* gives error 503[^]*undo the edit of releases.book, and run `npx croft up book /,
  );
  expect(await data.attention(/book.lab.internal/)).toEqual([expect.stringMatching(/^error 503/)]);

  undo();
  await data.must("up", "book", "--yes");
  expect(await data.rows()).toEqual(rows);
});

test("data beside an empty volume are reported, and the backup does not stop their pod", async () => {
  edit((document) => {
    const { environment, ...db } = book.programs.db;
    const root = { MARIADB_RANDOM_ROOT_PASSWORD: environment.MARIADB_RANDOM_ROOT_PASSWORD };
    document.setIn(["releases", "wiki"], {
      ...db,
      environment: root,
      volumes: { "/var/lib/mariadb": "1Gi" },
    });
    document.setIn(["backups", "releases", "wiki"], {});
  });
  await data.site.up();
  const misplaced =
    /wiki has written \d\d MiB to \/var\/lib\/mysql, which is not a volume, while its volume \/var\/lib\/mariadb is empty/;
  expect(await data.attention(/^pod wiki\//)).toEqual([expect.stringMatching(misplaced)]);
  const container = () =>
    data.kubectl("-n wiki get pods -o jsonpath={..containerStatuses[*].containerID}");
  const running = await container();
  const { code, said } = await data.croft("backup", "--release", "wiki");
  expect([code, said]).toEqual([1, expect.stringMatching(misplaced)]);
  expect(said).toContain("copied without being stopped");
  expect(await container()).toBe(running);

  // The rescue of docs/concepts/data.md.
  await data.inPod(
    "wiki",
    "echo kept >/var/lib/mysql/marker; cp -a /var/lib/mysql/. /var/lib/mariadb/",
  );
  data.edit((document) =>
    document.setIn(["releases", "wiki", "volumes"], {
      "/var/lib/mysql": { size: "1Gi", name: "wiki-var-lib-mariadb" },
    }),
  );
  await data.site.up();
  expect(await data.inPod("wiki", "cat /var/lib/mysql/marker")).toBe("kept\n");
  expect(await data.attention(/^pod wiki\//)).toEqual([]);
});

test("a pod waits for a disk that /etc/fstab lists, and preview and status say so", async () => {
  const onNode = (text: string) => data.site.on("node1", text);
  onTestFinished(async () => {
    await onNode("umount -l /mnt/usb; sed -i '\\|/mnt/usb|d' /etc/fstab; rm -rf /mnt/usb");
  });
  await onNode("mkdir -p /mnt/usb; echo 'disk /mnt/usb tmpfs nofail 0 0' >>/etc/fstab");
  const volumes = { "/data": { path: "/mnt/usb/recordings" } };
  edit((document) =>
    document.setIn(["releases", "camera"], {
      ...shellRelease("echo film >/data/film"),
      host: "node1",
      user: 1234,
      volumes,
    }),
  );
  const waits = /its pod waits for \/mnt\/usb on node1.*unmounted-paths/;
  expect((await preview()).said).toMatch(waits);
  const up = data.site.up();
  await eventually("the waiting pod", 300, async () => {
    const { stdout } = await data.site.run("kubectl", [
      "-n",
      "camera",
      "logs",
      "deployment/camera",
      "-c",
      "wait--mounts",
    ]);
    return stdout.includes("waiting for the host") || undefined;
  });
  expect(await data.attention(/^camera$/)).toEqual([expect.stringMatching(waits)]);
  expect(await onNode("ls -A /mnt/usb")).toBe("");
  await onNode("mount /mnt/usb");
  await up;
  expect(await onNode("cat /mnt/usb/recordings/film")).toBe("film\n");
  // With backups, a writable path is covered by default.
  data.edit((document) => document.delete("backups"));
  const { notes, problems } = await statusOf(data.site);
  expect(problems.filter((problem) => problem.startsWith("camera"))).toEqual([]);
  expect(notes).toContainEqual(
    expect.objectContaining({
      subject: "volume node1:/mnt/usb/recordings",
      problem: expect.stringMatching(/^no backup covers it \(.*KiB\)$/),
    }),
  );
});

test("a container that is ready again after a kill for memory is reported", async () => {
  const once = "[ -e /data/fed ] || { touch /data/fed; exec tail /dev/zero; }";
  edit((document) => document.setIn(["releases", "hungry"], shellRelease(once)));
  await data.site.up();
  await expect
    .poll(() => data.attention(/^pod hungry\//), { timeout: 90_000, interval: 3000 })
    .toEqual([
      expect.stringMatching(
        /^hungry was killed for lack of memory .* Raise its `memory`, which is 64Mi/,
      ),
    ]);
});

test("a volume above its size is reported until its size is raised, and leftovers are listed", async () => {
  const onNode = (text: string) => data.site.on("node1", text);
  const [folder, metrics] = [
    "/srv/croft/volumes/tape/tape-data",
    "/var/lib/prometheus/node-exporter",
  ];
  const sized = (size: string) => (document: Inventory) =>
    document.setIn(["releases", "tape"], { ...shellRelease(":"), volumes: { "/data": size } });
  // In one run with the removal of the release before, this would look like a rename.
  await data.site.up();
  edit(sized("2Mi"));
  await data.site.up();
  await data.inPod("tape", "head -c 20971520 /dev/zero >/data/recording");
  expect(await data.attention(/^volume tape\//)).toEqual([
    expect.stringMatching(/^has 20 MiB, more than its declared size of 2.0 MiB/),
  ]);

  data.edit(sized("1Gi"));
  await data.site.up();
  const left = `${folder}/before-restore-2026-01-02T03.04.05`;
  // What is added after the measurement would only show if the status walked this tree.
  await onNode(`set -e; mkdir -p ${left} ${metrics}; cd ${left}; seq 11000 | xargs touch; truncate -s 3G 1
    systemctl is-active croft-volume-sizes.timer; systemctl start croft-volume-sizes; truncate -s 1G 2`);
  const { notes, problems } = await statusOf(data.site);
  expect(problems.filter((problem) => problem.startsWith("volume tape/"))).toEqual([]);
  expect(notes).toContainEqual(
    expect.objectContaining({
      subject: `leftover node1:${left}`,
      problem: "holds data from before a restore (3.0 GiB)",
    }),
  );
  expect(await onNode(`grep tape/tape-data ${metrics}/croft-volumes.prom`)).toMatch(
    /^croft_volume_used_bytes\S+ 2097\d{4}\ncroft_volume_declared_bytes\S+ 1073741824\n$/,
  );
});
