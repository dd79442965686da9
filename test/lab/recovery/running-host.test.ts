/**
 * The main machine of the site that `init` writes is replaced again and again, mostly while it
 * runs. Croft 0.5.0 sets the site up. Each test continues where the one before has ended. Not
 * proved here: real disks, for which there are bind mounts.
 */
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { quote } from "#provider/shell-file";
import { folderWith, writeFiles } from "../../support/contexts";
import { each, notes, notesServer, preparation, RecoverySite, yesTo } from "../support/recovery";
import { releasedProject } from "../support/released-project";

const stack = "running";
const site = new RecoverySite(stack, ["nuc", "nas", "b", "c", "d", "e"]);
const { croft, addressOf } = site;
const { postgres, newerPostgres, python } = applicationRecipes;
const long = { timeout: 3_600_000 };

const toyFiles = (version: string) => ({
  Dockerfile: `FROM ${python.image}\nCOPY notes.py version /\nUSER 1000\nCMD ["python3", "/notes.py"]\n`,
  "notes.py": notesServer,
  version,
});

beforeAll(() =>
  site.create({
    images: [postgres, newerPostgres],
    build: folderWith(toyFiles("first")),
  }),
);
afterAll(() => site.remove());

const onNuc = { host: "nuc" };
const diary = notes("1Gi");
const releases = {
  wiki: notes("1Gi"),
  photos: notes("/mnt/photos", onNuc),
  diary,
  papers: notes("/srv/papers", onNuc),
  toy: { build: "toy", ports: [8080], volumes: { "/data": "1Gi" } },
  db: {
    ...{ image: postgres.image, ports: [5432], ...onNuc },
    secrets: { password: "generated" },
    environment: { POSTGRES_PASSWORD: "$(secret:password)", PGDATA: "/pg/own" },
    volumes: { "/pg": { path: "/srv/db" }, "/settings": { path: "/etc/db", readOnly: true } },
  },
};
const picture = randomBytes(3000).toString("hex");

const onMain = (text: string) => site.machines.on(site.controlPlane, text);
const inPod = (release: string, line: string) =>
  site.kubectl(`-n ${release} exec -q deployment/${release} -- ${line}`);
async function sql(text: string): Promise<string> {
  await site.kubectl("-n db rollout status deployment/db --timeout 300s");
  return inPod("db", `psql -U postgres -XqAt -v ON_ERROR_STOP=1 -c ${quote(text)}`);
}
const database = () =>
  sql("select left(current_setting('server_version'), 2), string_agg(text, ' ') from notes");
const inventory = () => site.user.read("datacentre/stacks/home.yaml");
const pods = () => site.kubectl("get pods -A -o name");
const replace = (machine: string) => `host replace nuc me@${addressOf(machine)}`;
const addDisk = (machine: string, path: string) =>
  site.machines.on(
    machine,
    `mkdir -p /var${path} ${path}; echo /var${path} ${path} none bind,nofail >>/etc/fstab; mount ${path}`,
  );
/** A command without a terminal cannot ask whether a host key is the right one. */
const trust = (machine: string) =>
  site.user.type(`ssh-keyscan ${addressOf(machine)} >>~/.ssh/known_hosts`);
const all = ["wiki", "photos", "diary", "papers", "toy"];

test("Croft 0.5.0 sets the site up", long, async () => {
  const released = releasedProject("a988eb91", stack);
  await site.install(released);
  rmSync(released, { recursive: true });
  await site.init(["nuc", "nas"]);
  await onMain("mkdir /etc/db; echo mine >/etc/db/setting");
  for (const machine of ["nuc", "b"]) await addDisk(machine, "/mnt/photos");
  writeFiles(site.user.path("datacentre/toy"), toyFiles("first"));
  site.edit({
    releases,
    "backups.releases": {
      photos: { volumes: { "/mnt/photos": "live" } },
      papers: { volumes: { "/srv/papers": "stopped" } },
      db: { volumes: { "/srv/db": "stopped" } },
    },
  });
  await site.firstUp();
  await site.rows(all, "one");
  await sql("create table notes as select 'one' as text");
  await onMain(`echo ${picture} >/mnt/photos/picture`);
  await site.start("nuc");
  await croft(`! ${replace("b")}`, ...preparation, ["Replace nuc?", "no"]);
});

test("a replacement that it has begun is finished, and its site is taken over", long, async () => {
  await trust("b");
  // That version takes it for a folder of the system.
  await site.machines.on("b", "mkdir /etc/db; echo mine >/etc/db/setting");
  await site.killAt(/Copying the rest/, `npx croft ${replace("b")} --yes`);

  await site.install(".");
  expect(await croft(`${replace("b")} --yes`)).toContain("Continuing the replacement");
  site.controlPlane = "b";
  expect([await site.rows(all), await database()]).toEqual([each(all, "one"), "17|one\n"]);
  await site.expectEmptyPreview();
  const records = ["nuc", "nas", "b"].map(async (machine) =>
    JSON.parse(await site.machines.on(machine, "cat /var/lib/croft/last-run.json")),
  );
  expect(await Promise.all(records)).toMatchObject([
    { released: true },
    { stack: "home" },
    { stack: "home" },
  ]);
});

test("a new volume is refused over a container's files, which its advice keeps", long, async () => {
  const command = ["sh", "-c", 'mkdir -p /data; exec python3 -c "$0"', notesServer];
  const names = ["memo", "away", "scratch"];
  const declare = (volumes: object, hostOfAway: string) => {
    const on = (host: string) => notes("1Gi", { user: 0, command, volumes, host });
    site.edit({
      "releases.memo": on("nuc"),
      "releases.away": on(hostOfAway),
      "releases.scratch": on("nuc"),
    });
  };
  declare({}, "nas");
  await site.up();
  await site.rows(names, "written");
  await inPod("memo", "dd if=/dev/urandom of=/data/history bs=1M count=25");
  const checksum = await inPod("memo", "sha256sum /data/history");
  expect(await croft("status || :")).toMatch(
    /memo has written 2\d MiB to \/data, which is not a volume/,
  );

  declare({ "/data": "1Gi" }, "nuc");
  const refusal = await croft("! preview");
  await onMain(
    /memo\/memo has written files to \/data.*? run `(.*?)` as root on nuc/.exec(refusal)![1]!,
  );
  const [, rescue, importIt] =
    /away\/away has .*? run `(.*?)` as root on nas, and `npx croft (.*?)`/.exec(refusal)!;
  await site.machines.on("nas", rescue!);
  await trust("nas");
  site.user.write(".ssh/config", "IdentityFile ~/.ssh/croft_ed25519\n");
  await croft(importIt!);
  await site.user.type("rm ~/.ssh/config");
  expect(refusal).toContain("add scratch/scratch to `volumes.abandon`");
  site.edit({ "volumes.abandon": ["scratch/scratch"] });
  await site.up();
  expect(await site.rows(names)).toEqual({ memo: ["written"], away: ["written"], scratch: [] });
  expect(await inPod("memo", "sha256sum /data/history")).toBe(checksum);
  for (const name of names) site.edit({ [`releases.${name}`]: undefined });
  site.edit({ "volumes.abandon": undefined });
});

test("an empty PGDATA beside the data is refused", long, async () => {
  site.edit({ "releases.db.environment.PGDATA": "/pg/other" });
  expect(await croft("! preview")).toMatch(
    /db would initialise an empty database.*PostgreSQL 17 in nuc:\/srv\/db\/own.*`PGDATA: \/pg\/own`/,
  );
  site.edit({ "releases.db.environment.PGDATA": "/pg/own" });

  // A new release has no record from which an upgrade would convert.
  await sql("checkpoint");
  await onMain("mkdir /srv/clone; cp -a /srv/db/own /srv/clone/; rm /srv/clone/own/postmaster.pid");
  const clone = (image: string, PGDATA: string) => ({
    ...{ ...releases.db, image, volumes: { "/pg": { path: "/srv/clone" } } },
    environment: { ...releases.db.environment, PGDATA },
  });
  site.edit({ "releases.clone": clone(newerPostgres.image, "/pg/18/docker") });
  expect(await croft("! up --yes -- --skip-preview")).toContain("give it an image of version 17");
  expect(await onMain("ls /srv/clone")).toBe("own\n");
  site.edit({ "releases.clone": clone(postgres.image, "/pg/own") });
  await site.up();
  expect(await inPod("clone", "psql -U postgres -XqAt -c 'table notes'")).toBe("one\n");
  site.edit({ "releases.clone": undefined });
});

test(
  "a rollback backs up the state with the versions that it has written, and is not blocked if that fails",
  long,
  async () => {
    writeFiles(site.user.path("datacentre/toy"), toyFiles("rejected"));
    site.edit({
      "releases.diary": undefined,
      "releases.papers": undefined,
      "backups.releases.papers": undefined,
    });
    await site.up();
    // The backup of the state is packed there.
    await site.machines.on("nas", "mount -t tmpfs -o ro none /dev/shm");
    expect(await croft("rollback toy --yes")).toMatch(
      /the state is not backed up[^]*toy: rolled back/,
    );
    await site.machines.on("nas", "umount /dev/shm");
    site.edit({ "releases.toy.build": "toy" });
    await site.up();
    await site.rows(["toy"], "rejected");
    expect(await croft("rollback toy --yes")).toContain("The state of home is in the backups");
    await croft("restore state");
    expect(site.user.read("datacentre/restored/home/inventory.yaml")).toMatch(/pin: /);
    expect(await site.rows(["toy"])).toEqual({ toy: ["one"] });
  },
);

test("`restore` finds the backups of a removed release", long, async () => {
  expect(await croft("restore")).toMatch(/release papers: 1 backup.*; it is not in the inventory/);
  expect(await croft("restore --release papers --list")).toContain("/srv/papers/db");
  expect(await croft("! restore --release papers --yes")).toContain("declare it again");
});

test(
  "an unmounted disk, removed releases and pending edits: all data arrive, with their versions",
  long,
  async () => {
    const rows = await site.rows(["wiki", "toy"], "two");
    await sql("insert into notes values ('two')");
    await onMain("umount -l /mnt/photos");
    for (const path of ["/mnt/photos", "/mnt/big"]) await addDisk("c", path);
    await site.machines.on("c", "mkdir -p /srv/db; echo foreign >/srv/db/stray");
    await croft("update db --to 18");
    site.edit({ "releases.wiki.volumes": { "/data": { size: "1Gi", disk: "/mnt/big" } } });
    const running = await pods();

    site.edit({ "releases.lost": { build: "missing" } });
    expect(await croft(`! ${replace("c")}`, ...preparation)).toMatch(
      /releases.lost.build[^]*Nothing was changed, since `pulumi up` would refuse/,
    );
    site.edit({ "releases.lost": undefined });
    await trust("c");
    expect(await croft(`! ${replace("c")} --yes </dev/null`)).toContain("This needs your decision");
    expect(await pods()).toBe(running);

    const shown = await croft(
      `${replace("c")} --yes`,
      ["Start db on these data?", "no"],
      yesTo("Restore it from its backup?"),
    );
    site.controlPlane = "c";
    expect(shown).toContain("/mnt/photos of photos is not mounted on the former nuc");
    expect(shown).toMatch(/not copied from the former nuc[^]*\/mnt\/photos[^]*Only then, erase/);
    expect(await site.rows(["wiki", "toy", "photos"])).toEqual({ ...rows, photos: ["one"] });
    expect([await database(), await inPod("db", "cat /settings/setting")]).toEqual([
      "17|one two\n",
      "mine\n",
    ]);
    expect(await inPod("toy", "cat /version")).toBe("first");
    expect(
      await onMain(
        "cat /mnt/photos/picture /srv/db/.croft-restore/before-move-*/stray; ls /var/mnt/big/*/wiki",
      ),
    ).toBe(`${picture}\nforeign\nwiki-data\n`);
    await site.expectEmptyPreview();
    site.edit({ "releases.diary": diary, "releases.papers": releases.papers });
    await site.up();
    expect(await site.rows(["diary", "papers"])).toEqual({ diary: ["one"], papers: ["one"] });
  },
);

test("an abort puts the former machine back to work", long, async () => {
  site.edit({ "releases.papers": undefined, "releases.toy": undefined });
  await site.up();
  await site.start("c");
  const rows = await site.rows(["wiki", "photos", "diary"], "three");
  for (const path of ["/mnt/photos", "/mnt/big"]) await addDisk("d", path);
  await croft(`! ${replace("d")}`, ...preparation, ["Replace nuc?", "no"]);
  await trust("d");
  await site.killAt(/Copying the rest/, `npx croft ${replace("d")} --yes`);
  expect(await croft("! up --yes")).toContain("npx croft host replace --abort");
  await croft("host replace --abort");
  expect(await site.rows(["wiki", "photos", "diary"])).toEqual(rows);
  await site.expectEmptyPreview();
});

test(
  "the former machine dies in the last copy: final copies stay, and the rest is restored",
  long,
  async () => {
    await sql("insert into notes values ('three')");
    await site.killAt(/Copying the rest of \/mnt\/photos/, `npx croft ${replace("d")} --yes`);
    await site.machines.lab("fault", "crash", "c");
    expect(await croft(`! ${replace("d")} --yes </dev/null`)).toContain(
      "The former nuc does not answer",
    );
    await croft(`${replace("d")} --yes`, yesTo("Is it off, and will it stay off?"));
    site.controlPlane = "d";
    expect(await database()).toBe("17|one two three\n");
    expect(await site.rows(["wiki", "photos", "diary"])).toEqual({
      wiki: ["one", "two"],
      photos: ["one"],
      diary: ["one"],
    });
    // The unfinished copy has the row that the backup lacks.
    await onMain("grep -rq three /mnt/photos/.croft-restore/before-move-*");
    await site.expectEmptyPreview();
  },
);

test(
  "a dead machine, a backup from before an upgrade, and an unfinished copy on the new one",
  long,
  async () => {
    await site.start("d");
    await croft("update db --to 18");
    await site.up();
    expect(await database()).toBe("18|one two three\n");
    await croft(`! ${replace("e")}`, ...preparation, [
      "Put these volumes on the system disk?",
      "no",
    ]);
    await addDisk("e", "/mnt/big");
    await trust("e");
    await site.killAt(/Stopping /, `npx croft ${replace("e")} --yes`);
    await site.machines.lab("fault", "crash", "d");
    await site.user.type("rm restored/home/replacement.json");

    expect(await croft(`${replace("e")} --yes </dev/null`)).not.toContain("has data of");
    site.controlPlane = "e";
    expect([await database(), inventory()]).toEqual([
      "17|one two three\n",
      expect.stringContaining("PGDATA: /pg/own"),
    ]);
    expect(await site.rows(["wiki"])).toEqual({ wiki: ["one", "two"] });
    expect(await onMain("cat /mnt/photos/picture /etc/db/setting")).toBe(`${picture}\nmine\n`);
    await site.expectEmptyPreview();
  },
);
