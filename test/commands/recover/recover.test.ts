/** A project goes into a real Borg repository, and comes back over SSH as from an external server. test/lab/recovery/recovery.test.ts has the hosts. */
import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync, symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findProjectFiles, packProject } from "../../../commands/backup/project";
import { backUpState } from "../../../commands/backup/state";
import { lostKeysIn } from "../../../commands/recover/logins";
import { formerKeys, unfinishedStack, writeProject } from "../../../commands/recover/project";
import { parseSource } from "../../../commands/recover/source";
import { fetchState } from "../../../commands/recover/states";
import { readContext } from "../../../components/builds/live/context";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { smallSite } from "../../inventory/support/small-site";
import { Sshd } from "../../provider/support/sshd";
import { folderWith, writeFiles } from "../../support/contexts";
import { needs } from "../../support/prerequisites";

needs("borg");
needs("sshd");

const inventory = `releases:
  wiki: { chart: charts/wiki, valuesFiles: [values/wiki.yaml, linked.yaml] }
  app: { build: app }
  films: { build: films }`;
const needed = {
  "Pulumi.yaml": "name: croft\n",
  "artifacts/lock.yaml": "rows: []\n",
  "index.ts": 'import "./lib/own"; import "croft/sdk";',
  "lib/own.ts": 'read("files/@a b.conf")',
  "files/@a b.conf": "own",
  "charts/wiki/templates/a.yaml": "kind: A",
  "values/wiki.yaml": "a: 1",
  "app/Dockerfile": "FROM scratch",
  "app/.dockerignore": ".*\n",
  "app/run": "#!/bin/sh",
  "stacks/home.yaml": inventory,
  "package.json": '{ "dependencies": { "croft": "file:../croft-1.tgz" } }',
};
const others = { "taxes.txt": "", "lib/unused.ts": "", "app/.env": "", "films/Dockerfile": "" };

/** A backup server, and a project whose states it takes. */
async function setUp() {
  const home = folderWith({ "croft-1.tgz": "package", "outside.yaml": "" });
  const [project, repository] = [join(home, "site"), join(home, "nas")];
  writeFiles(project, { ...needed, ...others });
  symlinkSync("../outside.yaml", join(project, "linked.yaml"));
  chmodSync(join(project, "app/run"), 0o755);
  truncateSync(join(project, "films/Dockerfile"), 40 * 2 ** 20);
  const declared = smallSite(`backups: { to: "nas:/srv/backups" }\n${inventory}`);
  const site = {
    ...declared,
    backups: { ...declared.backups!, to: { host: "nas", folder: home } },
  };
  const borg = (...args: string[]) =>
    String(
      execFileSync("borg", args, {
        cwd: home,
        stdio: "pipe",
        env: { ...process.env, HOME: home, BORG_PASSPHRASE: "it's $horse" },
      }),
    );
  borg("init", "--encryption", "repokey-blake2", repository);
  const session = new StandInHost({}, { "borgmatic/passphrase": "it's $horse" });
  const { paths, omissions } = findProjectFiles(project, "home", site);
  const sshd = await Sshd.start();
  writeFiles(home, { known_hosts: `[127.0.0.1]:${sshd.port} ${sshd.hostKey}\n` });
  const env = {
    ...process.env,
    BORG_RSH: `ssh -i ${sshd.folder}/user -o UserKnownHostsFile=${home}/known_hosts`,
  };
  const say = () => undefined;

  async function save(lastUp: string, failedAfter?: string) {
    const state = JSON.stringify({ deployment: { resources: [{ inputs: { lastUp } }] } });
    const stack = {
      name: "home",
      state,
      settings: "salt: 1",
      inventory,
      keys: ["a b"],
      project: await packProject(project, paths),
    };
    await backUpState(stack, { site, session, say }, failedAfter);
    // An archive's name has whole seconds.
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }

  async function recover(typed = "it's $horse") {
    const folder = folderWith({ "package.json": '{ "dependencies": { "croft": "9.9.9" } }' });
    const context = { project: folder, env, say, askSecretly: async () => typed };
    const source = parseSource(`ssh://root@127.0.0.1:${sshd.port}${repository}`);
    expect(
      await writeProject(
        (await fetchState({ source, at: undefined, yes: true }, context))!,
        true,
        context,
      ),
    ).toBe("home");
    return { folder, read: (path: string) => readFileSync(join(folder, path), "utf8") };
  }
  return { home, project, repository, site, omissions, borg, save, recover };
}

test("all that the project needs comes back, and nothing else", async () => {
  const { project, site, omissions, save, recover } = await setUp();
  expect(omissions).toEqual([
    expect.stringMatching(/^linked.yaml is outside the project/),
    expect.stringMatching(/^films is too large: it has 40/),
  ]);
  await save("1");
  await expect(recover("wrong")).rejects.toThrow("the passphrase is wrong");
  const { folder, read } = await recover();
  expect(Object.keys(needed).map(read)).toEqual(Object.values(needed));
  expect(Object.keys(others).filter((path) => existsSync(join(folder, path)))).toEqual([]);
  expect([read("croft-1.tgz"), formerKeys(folder), unfinishedStack(folder)]).toEqual([
    "package",
    ["a b"],
    "home",
  ]);
  const build = site.releases.find(({ name }) => name === "app")!.programs![0]!.build!;
  expect(readContext(build, folder).tag).toBe(readContext(build, project).tag);
  expect(() => unfinishedStack(project)).toThrow("has a project already");
});

test("a failed run's state counts only if it continues the last good one, and displaces none", async () => {
  const { repository, borg, save, recover } = await setUp();
  const newest = async () =>
    /\d/.exec((await recover()).read("restored/recovering/state.json"))![0];
  await save("1");
  await save("2");
  await save("3", "1");
  await save("4", "3");
  expect(await newest()).toBe("2");
  await save("5", "2");
  await save("6", "5");
  expect(await newest()).toBe("6");
  expect(borg("list", "--short", repository).match(/^state@/gm)).toHaveLength(2);
});

test("an archive of three files gets the program that `init` writes, also beside a dead host's lock", async () => {
  const { home, repository, borg, recover } = await setUp();
  const files = {
    "state.json": "{}",
    "Pulumi.home.yaml": "config: { croft:inventory: my.yaml }",
    "inventory.yaml": "site: home",
  };
  writeFiles(home, files);
  borg("create", `${repository}::state@2026-12-01T10:12:00`, ...Object.keys(files));
  writeFiles(repository, { "lock.exclusive/dead@1.1-0": "" });
  const { folder, read } = await recover();
  expect([read("my.yaml"), formerKeys(folder)]).toEqual(["site: home", undefined]);
  expect(read("index.js") + read("package.json")).toMatch(/require\("croft"\)[^]*"9.9.9"/);
});

test("only the keys of the lost workstation are offered for removal", () => {
  const authorized = "t OLD croft\nt NEW croft\nrestrict t OWN me@laptop\nt OTHER somebody\n";
  expect(lostKeysIn(authorized, ["t OWN", "t NEW", "t UNUSED"], ["t NEW"])).toEqual(["t OWN"]);
  expect(lostKeysIn(authorized, undefined, ["t NEW"])).toEqual(["t OLD"]);
});

test("the location of the backups", () => {
  expect(parseSource("me@[fd00::2]:/srv/b")).toMatchObject({
    machine: { user: "me", address: "fd00::2" },
    folder: "/srv/b",
  });
  expect(parseSource("https://s3.example.org/b/home", "eu")).toEqual({
    bucket: { endpoint: "https://s3.example.org", region: "eu", path: "b/home" },
  });
  for (const text of ["me@nas", "nas:backups", "https://s3.example.org/b", "/srv/backups"])
    expect(() => parseSource(text)).toThrow("write one like");
});
