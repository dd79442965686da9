/**
 * convert.sh with real servers, from PostgreSQL 14 to 18. A mount namespace stands in for each
 * container, so this proves nothing about the pods, for which there is
 * test/lab/upgrades/postgres-upgrade.test.ts.
 */
import { execFile } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, test } from "vitest";
import { convertScript, linesOf } from "#components/releases/upgrade/postgres/pod";
import { factsIn } from "#components/releases/upgrade/postgres/steps";
import { quote } from "#provider/shell-file";
import { renderVars } from "#provider/ssh/script";
import { writeFiles } from "../../support/contexts";
import { postgresFolder } from "../../support/postgres";
import { needs } from "../../support/prerequisites";

needs("root", "namespaces", "postgres");

const [root, postgres] = [0, 999];
let pod: string;

/**
 * Runs a shell text as a container of that version would. @returns its output, also in the error
 */
async function run(major: number, user: number, text: string): Promise<string> {
  const enter = `mount --bind "$0" ${pod}/image && mount --bind ${pod}/passwd /etc/passwd && cd / &&
    exec setpriv --reuid ${user} --regid ${user} --clear-groups sh -ec "$1"`;
  const env = {
    PATH: `${pod}/image/usr/local/bin:/usr/sbin:/usr/bin:/bin`,
    PGHOST: `${pod}/sockets`,
  };
  const script = text.replaceAll(/(?<![\w}])\/(volume|work|croft)\b(?!-)/g, `${pod}/$1`);
  const args = ["--mount", "sh", "-c", enter, postgresFolder(major), script];
  const { stdout } = await promisify(execFile)("unshare", args, { env }).catch(
    ({ stdout, stderr }: { stdout: string; stderr: string }) =>
      Promise.reject(new Error(stdout + stderr)),
  );
  return stdout;
}

const folders: Readonly<Record<number, string>> = { 14: "pgdata", 18: "18/docker" };
const control = (major: number, verb: string) =>
  run(major, postgres, `pg_ctl -D /volume/${folders[major]} -l ${pod}/sockets/log ${verb}`);
const start = (major: number) => control(major, `start -o "-k ${pod}/sockets -h ''"`);
const sql = (major: number, text: string) =>
  run(major, postgres, `printf %s ${quote(text)} | psql -XqAt -v ON_ERROR_STOP=1`);

beforeEach(async () => {
  pod = mkdtempSync(join(tmpdir(), "croft-postgres-"));
  chmodSync(pod, 0o755);
  writeFiles(pod, {
    passwd: `root:x:0:0::/:/bin/sh\npostgres:x:${postgres}:${postgres}::/:/bin/sh\n`,
    "croft/empty": "",
    "croft/hba": "local all all trust\n",
    "image/.keep": "",
  });
  // As with PGDATA in a subfolder of a `path`, the volume itself belongs to root.
  await run(14, root, `mkdir /volume; install -d -o postgres /volume/pgdata /work ${pod}/sockets`);
});

afterEach(async () => {
  for (const major of [14, 18])
    if (existsSync(`${pod}/volume/${folders[major]}/postmaster.pid`))
      await control(major, "stop -m immediate");
  rmSync(pod, { recursive: true });
});

async function startOld(initOptions = "", settings = ""): Promise<void> {
  await run(
    14,
    postgres,
    `initdb -D /volume/pgdata --no-sync -E UTF8 ${initOptions}; echo ${quote(settings)} >>/volume/pgdata/postgresql.conf`,
  );
  await start(14);
}

/** The steps of `checkConversion`. @returns the notes, and what converts */
async function check(changedFacts = {}, user = root) {
  const vars = {
    ...factsIn(await run(14, postgres, convertScript("describe_server"))),
    ...{ old_major: "14", old_folder: folders[14]!, new_major: "18", new_folder: folders[18]! },
    ...{ silence: "", reserved: "0", update_advice: "", ...changedFacts },
  };
  const step = (major: number, as: number, name: string) =>
    run(major, as, renderVars({ text: "", vars }) + convertScript(name));
  const notes = linesOf("note", await step(18, user, "check_conversion"));
  await step(18, postgres, "try_server");
  const convert = async () => {
    await control(14, "stop");
    await Promise.all([step(14, postgres, "serve_old"), step(18, postgres, "convert_data")]);
    await start(18);
  };
  return { notes, convert };
}

test("the rows, the rights on `public` and the checksums of 14 are kept", async () => {
  await startOld("--data-checksums");
  await sql(
    14,
    `create user app; create user guest;
    create database app; grant all on database app to app;
    create database closed; create database owned; create database bare;
    \\c closed
    revoke all on schema public from public; grant usage on schema public to app;
    \\c owned
    alter schema public owner to app; revoke create on schema public from public;
    \\c bare
    drop schema public;
    \\c app app
    create table notes as select n, md5(n::text) from generate_series(1, 1000) n;`,
  );
  const rights = (database: string) => `\\c ${database}
    select nspowner::regrole, rolname, has_schema_privilege(rolname, n.oid, 'usage'), has_schema_privilege(rolname, n.oid, 'create')
      from pg_namespace n, pg_roles where nspname = 'public' and rolname in ('app', 'guest') order by rolname;`;
  const question = `${["closed", "owned", "bare", "app"].map(rights).join("\n")} table notes; show data_checksums;`;
  const before = await sql(14, question);
  await (await check()).convert();
  expect(await sql(18, question)).toBe(before);
  expect(before).toMatch(/^postgres\|app\|t\|f\n[^]*\n1000\|\w+\non\n$/);
  await sql(18, "\\c app app\ncreate table more (n int); create index on notes (n);");
});

test("a library that only the old image has is no longer preloaded, and checksums stay off", async () => {
  await startOld("", `shared_preload_libraries = 'old_snapshot.so, "$libdir/pg_stat_statements"'`);
  await sql(14, "create table notes as select 'kept'");
  const { notes, convert } = await check();
  expect(notes).toEqual([
    "the new image lacks the library old_snapshot.so, which is no longer preloaded",
  ]);
  await convert();
  expect(await sql(18, "table notes; show shared_preload_libraries; show data_checksums")).toBe(
    "kept\n$libdir/pg_stat_statements\noff\n",
  );
});

test("what keeps the new server from starting shows in the check, while the old one runs", async () => {
  await startOld();
  await expect(check({}, postgres)).rejects.toThrow(
    "the user 999 cannot create the folder 18/docker in its volume; create the folder above it",
  );
  await run(18, root, "install -d -o postgres /volume/18");
  await expect(check({ collate: "xx_XX.UTF-8" }, postgres)).rejects.toThrow("invalid locale name");
  expect([await sql(14, "select 1"), readdirSync(`${pod}/volume/18`)]).toEqual(["1\n", []]);
  await (await check({}, postgres)).convert();
});
