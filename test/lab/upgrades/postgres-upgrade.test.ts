/**
 * PostgreSQL 17 to 18 and back, with the lab's images. Each test continues where the one before has
 * ended.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { bulk, database, feeds, FeedsSite } from "../support/feeds";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";

const stack = "postgres";
const { postgres, newerPostgres } = applicationRecipes;
const volume = "/srv/croft-local/feeds/db-var-lib-postgresql-data/data";
const declare = (releases: object) => declareInitSite(stack, { edits: { releases } });
const inventory = () => readFileSync(`stacks/${stack}.yaml`, "utf8");

const oddities = `create role "a ""reader""" login password 'secret';
create database "Bob's $db" encoding LATIN1 locale "C" template template0 owner "a ""reader""";
alter system set work_mem = '7MB';
alter system set archive_command = '/var/lib/postgresql/data/archive.sh';
create table notes (id serial, text text);
select lo_from_bytea(77777, 'large');
\\c "Bob's $db"
create table words as select 'blåbær' as word;
alter database "Bob's $db" set default_transaction_read_only = on;
\\c postgres
create table stray as select 1;`;

/** Miniflux itself writes to the tables that are left out. */
const checksums = `select format('select %L, count(*), sum(hashtextextended(t::text, 0)) from %I t', tablename, tablename)
  from pg_tables where schemaname = 'public' and tablename !~ 'sessions|users' order by 1 \\gexec
select username, password from users;
select rolname, rolpassword from pg_authid where rolname !~ '^pg_' order by 1;
select datname, encoding, datcollate, datdba::regrole from pg_database order by 1;
select sequencename, last_value from pg_sequences order by 1;
select lo_get(77777), current_setting('work_mem'), (select count(*) from pg_indexes where schemaname = 'public');
\\c "Bob's $db"
select convert_to(word, 'UTF8'), current_setting('transaction_read_only') from words;
\\c postgres
table stray;`;

let site: FeedsSite;
let expected: string;
const major = async (container?: string) =>
  parseInt(await site.sql("show server_version", container));
const pods = () => site.onNode("k get pods -o name");
const awaitReady = () =>
  site.onNode(
    "k wait deployment/db deployment/app '--for=jsonpath={.status.readyReplicas}=1' --timeout 300s",
  );
const logIn = () =>
  site.onNode(
    `curl -sf --noproxy '*' -u "admin:the-test's" http://$(k get service app -o 'jsonpath={.spec.clusterIP}'):8080/v1/me`,
  );

/** Kills a command, with its engine, when a shell text on the node has ended. */
async function kill(line: string, moment: string): Promise<void> {
  const child = spawn("node", ["dist/program/croft.js", ...line.split(" ")], {
    env: site.lab.environment,
    detached: true,
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (data) => (output += String(data)));
  const ended = once(child, "exit");
  await Promise.race([site.onNode(moment), ended]);
  expect(child.exitCode, output.slice(-3000)).toBeNull();
  process.kill(-child.pid!, "SIGKILL");
  await ended;
  // The plugins end by themselves.
  await site.lab.on("workstation", "sleep 6; pulumi cancel --yes");
  console.log(
    await site.onNode(
      "k get deployments,pods; k get secrets -L status -l owner=helm; k get configmaps -o 'jsonpath={..record}'",
    ),
  );
}

const killUp = (moment: string) => kill("up --yes -- --skip-preview", moment);
const whenDatabase = (condition: string) =>
  `k wait deployment/db --timeout 800s '--for=jsonpath=${condition}'`;
/** It does not wait for the watch to end. */
const whenSeen = (objects: string, pattern: string) =>
  `mkfifo /run/$$; k get ${objects} --watch-only -o json >/run/$$ 2>&1 & grep -qE '${pattern}' /run/$$`;

beforeAll(async () => {
  site = await FeedsSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

test("without backups and on a `path`: too little space is refused, and the owner's own conversion is left alone", async () => {
  await site.onNode(
    "mkdir -p /srv/small; mount -t tmpfs -o size=200m none /srv/small; chmod 755 /srv/small",
  );
  const small = {
    ...database,
    image: postgres.image,
    secrets: feeds.secrets,
    host: "one",
    user: 999,
    volumes: { "/var/lib/postgresql/data": { path: "/srv/small" } },
    allow: ["no-backup"],
  };
  declare({ feeds, small });
  await site.up();
  await site.sql("create table t as select 1", "small");
  await site.croft("update small --to 18");
  expect(await site.up(1)).toMatch(/has \d+ MiB free, and needs \d+ MiB/);
  await site.onNode("mount -o remount,size=8g /srv/small");
  await site.up();
  expect([
    await major("small"),
    await site.sql("insert into t values (2); table t", "small"),
  ]).toEqual([18, "1\n2\n"]);

  declare({ feeds, small });
  await site.up();
  await site.onNode("rm /srv/small/18/docker/croft-converted");
  await site.croft("update small --to 18");
  expect(await site.up()).toContain("are left alone");
  expect(await site.sql("table t", "small")).toBe("1\n2\n");
});

test("a tag that is edited by hand, and a missing extension, are refused before the stop", async () => {
  await site.sql(`${bulk}\n${oddities}`);
  expect(Number(await site.sql("select pg_database_size('miniflux')"))).toBeGreaterThan(1e9);
  const before = await pods();
  const withImage = (more: object) =>
    declare({
      feeds: {
        ...feeds,
        programs: { ...feeds.programs, db: { ...database, image: newerPostgres.image, ...more } },
      },
    });
  withImage({});
  expect(await site.croft("preview", 1)).toContain(
    "undo the edit, and run `npx croft update feeds/db --to 18`",
  );
  withImage({
    volumes: { "/var/lib/postgresql": { size: "10Gi", name: "db-var-lib-postgresql-data" } },
  });
  expect(await site.up(1)).toContain("the new image lacks the extension vector");
  expect(await pods()).toBe(before);
});

test("`update` keeps the volume, and a drill reports the conversion's time", async () => {
  declare({ feeds });
  await site.croft("backup --release feeds");
  expect(await site.croft("update feeds/db --to pg18")).not.toContain("warning");
  expect(await site.croft("preview")).toContain(
    "feeds: db pg17 -> pg18; its data are converted; feeds stops meanwhile; backed up first",
  );
  expect(await site.croft("drill feeds")).toMatch(
    /archive_command[^]*from 17 to 18 took \d+ s[^]*has passed/,
  );
});

test("after a failure in the conversion, the old version runs again", async () => {
  await site.sql(
    `create database "A";\n\\c "A"\ncreate table t (n int check (current_setting('server_version') < '18')); insert into t values (1);`,
  );
  expect(await site.up(1)).toMatch(/keeps its present version.*violates check constraint/);
  await awaitReady();
  expect(await major()).toBe(17);
  await site.sql('drop database "A"');
});

test("after a kill in the backup, and one in the conversion, the old version returns by itself", async () => {
  await killUp(whenDatabase("{.spec.replicas}=0"));
  await killUp(
    `until k logs convert--feeds -c convert-data 2>&1 | grep -q 'database miniflux'; do sleep 2; done`,
  );
  // No client can connect.
  expect(
    await site.onNode("k exec convert--feeds -c serve-old -- grep -c : /proc/net/tcp || :"),
  ).toBe("0\n");
  const connect = "psql -h $KUBERNETES_SERVICE_HOST -p 443; grep CapBnd /proc/self/status";
  expect(
    await site.onNode(`k exec convert--feeds -c serve-old -- sh -c '${connect}' 2>&1`),
  ).toMatch(/^(?=[^]*Network is unreachable)[^]*CapBnd:\t0+\n/);
  await awaitReady();
  expect([await major(), (await pods()).includes("convert")]).toEqual([17, false]);
});

test("it arrives with equal checksums, after a kill in each later phase", async () => {
  await site.sql("insert into notes (text) values ('after an interrupted conversion')");
  expected = await site.sql(checksums);
  await killUp(whenDatabase("{.metadata.annotations.croft\\.internal/held}=1 command"));
  expect(await pods()).toBe("");
  await killUp(whenSeen("secrets", "pending-upgrade"));
  await killUp(
    `${whenSeen("secrets", "pending-upgrade|deployed")}; ${whenDatabase("{.status.readyReplicas}=1")}`,
  );
  await site.up();
  expect([await major(), await site.sql(checksums)]).toEqual([18, expected]);
  expect(await logIn()).toContain('"admin"');
  expect(await site.onNode(`cat ${volume}/PG_VERSION; ls ${volume}/18`)).toBe("17\ndocker\n");
  expect(await site.lab.preview()).toEqual([]);
});

test("only a rollback goes back, also after a kill in each of its phases", async () => {
  await site.sql("insert into notes (text) values ('written to 18')");
  expect(await site.croft("restore --release feeds --yes", 1)).toContain(
    "npx croft rollback feeds --at",
  );
  const upgraded = inventory();
  declare({ feeds });
  expect(await site.croft("preview", 1)).toContain("run `npx croft rollback feeds`");
  LabSite.declare(stack, upgraded);
  for (const moment of [
    whenSeen("configmaps", "unfinished"),
    whenSeen("configmaps", "@upgrade"),
    whenDatabase("{.spec.replicas}=1"),
  ])
    await kill("rollback feeds --yes", moment);
  expect(await site.croft("rollback feeds --yes")).toContain("rolled back");
  expect([await major(), await site.sql(checksums)]).toEqual([17, expected]);
  expect(inventory()).toContain("/var/lib/postgresql/data: 10Gi");
  expect(await logIn()).toContain('"admin"');
  expect(await site.lab.preview()).toEqual([]);
});

test("an upgrade does not ask an application that is declared stopped, and neither does `status`", async () => {
  const app = { ...feeds.programs.app, replicas: 0 };
  declare({ feeds: { ...feeds, programs: { app, db: database, added: app } } });
  await site.up();
  expect(await site.croft("status || :")).toMatch(/pages +ok +1 of 1/);
});

test("two databases with the same volume name move together beside a pending removal, and the state stays valid", async () => {
  const on = (host: string, more = {}) => {
    const volumes = { "/var/lib/postgresql": { size: "1Gi", name: "db-var-lib-postgresql-data" } };
    const release = {
      secrets: feeds.secrets,
      programs: { db: { ...database, image: newerPostgres.image, host, volumes } },
    };
    declare({ first: { ...release, ...more }, second: release });
  };
  on("one", { expose: { port: 5432, service: "db" } });
  await site.up();
  for (const name of ["first", "second"])
    await site.sql(`create table t as select '${name}'`, name);
  // The second move has no removal beside it, and so runs in parallel.
  for (const host of ["two", "one"]) {
    on(host);
    expect(await site.croft("move --yes")).toContain("Done.");
    await site.up();
    for (const name of ["first", "second"])
      expect(await site.sql("table t", name)).toBe(`${name}\n`);
  }
});
