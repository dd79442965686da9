/**
 * A project goes into a real Borg repository, and comes back over SSH as from an external server.
 * test/lab/recovery/recovery.test.ts has the hosts.
 */
import { execFileSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findProjectFiles, packProject } from "#commands/backup/project";
import { backUpState, type Outcome } from "#commands/backup/state";
import { formerKeysIn } from "#commands/recover/logins";
import { formerKeys, unfinishedStack, writeProject } from "#commands/recover/project";
import { parseSource } from "#commands/recover/source";
import { fetchState } from "#commands/recover/states";
import { deriveSigner } from "#commands/state-authentication";
import { readContext } from "#components/addons/builds/live/context";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { smallSite } from "../../inventory/support/small-site";
import { Sshd } from "../../provider/support/sshd";
import { folderWith, writeFiles } from "../../support/contexts";
import { needs } from "../../support/prerequisites";
import { exportedState } from "../../support/states";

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
const others = {
  "taxes.txt": "",
  "lib/unused.ts": "",
  "app/.env": "",
  "films/Dockerfile": "FROM scratch",
  "films/trailer.mkv": "",
};

/** A backup server, and a project whose states it takes. */
async function setUp() {
  const home = folderWith({ "croft-1.tgz": "package", "outside.yaml": "" });
  const [project, repository] = [join(home, "site"), join(home, "nas")];
  writeFiles(project, { ...needed, ...others });
  symlinkSync("../outside.yaml", join(project, "linked.yaml"));
  chmodSync(join(project, "app/run"), 0o755);
  truncateSync(join(project, "films/trailer.mkv"), 40 * 2 ** 20);
  const declared = smallSite(`backups: { to: "nas:/srv/backups" }\n${inventory}`);
  const site = {
    ...declared,
    backups: { ...declared.backups!, to: { host: "nas", folder: home } },
  };
  const borgEnv = { ...process.env, HOME: home, BORG_PASSPHRASE: "it's $horse" };
  const borg = (...args: string[]) =>
    String(
      execFileSync("borg", args, {
        cwd: home,
        stdio: "pipe",
        env: borgEnv,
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

  /**
   * @param day of December, on which the state was saved @param created the day of its first run
   */
  async function save(day: number, outcome?: Outcome, { passphrase = "staple", created = 1 } = {}) {
    const stack = {
      name: "home",
      state: exportedState({
        time: `2026-12-0${day}T10:00:00Z`,
        created: `2026-12-0${created}T09:00:00.123456789Z`,
        backupHost: "nas",
      }),
      settings: "salt: 1",
      inventory,
      keys: ["a b"],
      signer: await deriveSigner(passphrase),
      project: await packProject(project, paths),
    };
    await backUpState(stack, { site, session, say }, outcome);
    // An archive's name has whole seconds.
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }

  /** With --yes. It expects to be asked for exactly these passphrases and answers. */
  async function recover(passphrases = ["it's $horse", "staple"], ...answers: string[]) {
    const parent = folderWith({ "site/package.json": '{ "dependencies": { "croft": "9.9.9" } }' });
    const folder = join(parent, "site");
    const lines: string[] = [];
    const context = {
      ...{ project: folder, env, say: (line: string) => void lines.push(line) },
      askSecretly: async (question: string) => passphrases.shift() ?? expect.fail(question),
      ask: async (question: string) => answers.shift() ?? expect.fail(question),
    };
    const source = parseSource(`ssh://root@127.0.0.1:${sshd.port}${repository}`);
    const saved = await fetchState({ source, at: undefined, yes: true }, context);
    expect(readdirSync(folder)).toEqual(["package.json"]);
    const stack = await writeProject(saved!, true, context);
    expect([passphrases, answers, readdirSync(parent)]).toEqual([[], [], ["site"]]);
    return {
      folder,
      stack,
      shown: lines.join("\n"),
      read: (path: string) => readFileSync(join(folder, path), "utf8"),
    };
  }

  /** Adds a newer archive, made of the last one by a shell text, as a host could. */
  function forge(change: string) {
    const text = `borg extract $0::$(borg list --short --last 1 $0); (${change}); borg create --timestamp 2099-01-01T00:00:00 $0::state@later *`;
    execFileSync("sh", ["-ec", text, repository], { cwd: folderWith({}), env: borgEnv });
  }
  return { home, project, repository, site, omissions, borg, save, recover, forge };
}

test("all that the project needs comes back, and nothing else", async () => {
  const { project, site, omissions, save, recover } = await setUp();
  expect(omissions).toEqual([
    expect.stringMatching(/^linked.yaml is outside the project/),
    expect.stringMatching(/^films is too large: it has 40/),
  ]);
  await save(1);
  await expect(recover(["wrong"])).rejects.toThrow("the passphrase is wrong");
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
    /2026-12-0(\d)/.exec((await recover()).read("restored/recovering/state.json"))![1];
  // The first run of a site has no good state before it.
  await save(1, "failed");
  expect(await newest()).toBe("1");
  await save(2);
  await save(3);
  await save(4, "diverged");
  await save(5, "failed", { created: 5 });
  expect(await newest()).toBe("3");
  await save(6, "failed");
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
  const { folder, read } = await recover(["it's $horse"], "yes");
  expect([read("my.yaml"), formerKeys(folder)]).toEqual(["site: home", undefined]);
  expect(read("index.js") + read("package.json")).toMatch(/require\("croft"\)[^]*"9.9.9"/);
});

test("a mistyped passphrase is asked for again, and a replayed state shows its own time", async () => {
  const { save, recover, forge } = await setUp();
  await save(1);
  forge(":");
  const { shown } = await recover(["it's $horse", "stable", "staple"]);
  expect(shown).toMatch(/state of 2099-[^]*The verified backup of 20[2-8]\d-.* UTC has/);
});

test("a state without its proof is not run without consent, and stays inside the project", async () => {
  const { save, recover, forge } = await setUp();
  await save(1);
  forge(`rm authentication.json; echo 'config: { croft:inventory: ../outside.yaml }' >Pulumi.home.yaml
    mkdir -p own/node_modules; cd own; : >node_modules/a; ln -s .. stacks; ln -s . here; ln -s here/.. up; ln -s ../own/node_modules/a b
    tar -rPf ../project.tar * ../ssh-keys`);
  const typed = () => ["it's $horse", "staple"];
  expect((await recover(typed(), "yes")).read("Pulumi.home.yaml")).toBe("salt: 1");

  const refused = await recover(typed(), "no", "no");
  expect([
    refused.stack,
    readdirSync(refused.folder).sort(),
    unfinishedStack(refused.folder),
  ]).toEqual([undefined, ["package.json", "restored"], undefined]);
  expect(refused.read("restored/review/project/index.ts")).toBe(needed["index.ts"]);

  const { shown, read } = await recover(typed(), "no", "yes");
  expect(shown.match(/(?<=")\S+(?=" leads outside)/g)).toEqual([
    "b",
    "node_modules/",
    "node_modules/a",
    "stacks",
    "up",
    "../ssh-keys",
  ]);
  expect([read("Pulumi.home.yaml"), read("stacks/home.yaml")]).toEqual([
    "config: { croft:inventory: stacks/home.yaml }\n",
    inventory,
  ]);
});

test("a proof with the backups' passphrase, which every host has, does not count", async () => {
  const { save, recover } = await setUp();
  await save(1, "succeeded", { passphrase: "it's $horse" });
  const { stack, shown } = await recover(["it's $horse", "it's $horse", "staple"], "no");
  expect([stack, shown]).toEqual([undefined, expect.stringContaining("it has been altered")]);
});

test("only the keys of the lost workstation are offered for removal", () => {
  const authorized = "t OLD croft\nt NEW croft\nrestrict t OWN me@laptop\nt OTHER somebody\n";
  expect(formerKeysIn(authorized, ["t OWN", "t NEW", "t UNUSED"], ["t NEW"])).toEqual({
    lost: ["t OWN"],
    reused: ["t NEW"],
  });
  expect(formerKeysIn(authorized, undefined, ["t NEW"]).lost).toEqual(["t OLD"]);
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
