/**
 * An application makes links in its volumes, and a host alters the backup of the state. Croft 0.4.0
 * sets up the site that `init` writes. The bucket is in test/components/data/backups/copy.test.ts,
 * and a link that appears during a step in test/components/data/lifecycle/confine.test.ts.
 */
import { existsSync, rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { formerFlags } from "../support/released";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { quote } from "#provider/shell-file";
import { writeFiles } from "../../support/contexts";
import type { Answer } from "../support/new-user";
import { changes, each, login, notes, RecoverySite, unlock, yesTo } from "../support/recovery";
import { releasedProject } from "../support/released-project";

const stack = "intruder";
const site = new RecoverySite(stack, ["nuc", "nas"]);
const { croft, addressOf } = site;
const long = { timeout: 3_600_000 };
beforeAll(() => site.create({ containerd: "2.3.8" }));
afterAll(() => site.remove());

const all = ["app", "media", "inner"];
const on = (host: string, text: string) => site.machines.on(host, `set -e; ${text}`);
const inVolume = (release: string, text: string) =>
  site.kubectl(
    `-n ${release} exec -q deployment/${release} -- sh -ec ${quote(`cd /data; ${text}`)}`,
  );
/** A folder of the host that no application mounts. */
const outside = (host: string) => on(host, "cd /srv/outside; grep -r .");
const untouched = "new/secret:of the host\n";
const recover = `npx croft recover me@${addressOf("nas")}:/srv/backups`;
const ofBackups = (): Answer => ["Passphrase of the backups:", site.backupPassphrase];
const has = (path: string) => existsSync(site.user.path(path));

test("Croft 0.4.0 sets the site up, with a link of the owner's to another disk", long, async () => {
  const released = releasedProject("fe6342c7", stack);
  await site.install(released);
  rmSync(released, { recursive: true });
  // That version does not ask for a domain.
  await site.init(["nuc", "nas"], "", []);
  for (const host of ["nuc", "nas"])
    await on(host, "mkdir -p /srv/outside/new; echo of the host >/srv/outside/new/secret");
  await on("nas", "mkdir -p /srv/disk/in/new /srv/disk/own/new; ln -s disk /srv/media");
  writeFiles(site.user.path("datacentre/open"), {
    "Chart.yaml": "{ apiVersion: v2, name: open, version: 1.0.0 }",
    "templates/map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: open }\n",
  });
  site.edit({
    releases: {
      app: notes("/home/me/app", { host: "nuc" }),
      media: notes("/srv/media", { host: "nas", user: 0 }),
      inner: notes("/srv/media/in/new", { host: "nas" }),
      open: { chart: "open" },
      wiki: notes("1Gi"),
    },
    "backups.folders": ["/etc", "/home", "/srv/media/own/new"],
    "backups.releases": {
      app: { volumes: { "/home/me/app": "stopped" } },
      inner: { volumes: { "/srv/media/in/new": "stopped" } },
    },
  });
  await site.firstUp();
  await site.rows(all, "one");
  await inVolume("app", "mkdir sub; echo saved >sub/note");
  await site.start("nuc");
});

test("its backup recovers, after a consent that --yes does not give", long, async () => {
  await site.newWorkstation();
  const consent = "Run this unverified project?";
  await site.user.type(`! ${recover}`, ...login, changes, ofBackups(), [consent, "no"]);
  expect(
    ["index.js", "restored/review/project/index.js"].map((path) => has(`datacentre/${path}`)),
  ).toEqual([false, true]);
  expect(
    await site.user.type(
      `${recover} --yes`,
      login[0]!,
      ofBackups(),
      yesTo(consent),
      unlock,
      login[1]!,
      yesTo("Remove them?"),
    ),
  ).toContain("No changes.");
});

test("the site is taken over by the steps of the changelog", long, async () => {
  await site.install(".");
  const pods = await site.kubectl("get pods -A -o name");
  site.edit({ ...formerFlags, defaults: 2027, "releases.open.namespace": "default" });
  await croft("up --yes");
  expect([await site.rows(all), await site.kubectl("get pods -A -o name")]).toEqual([
    each(all, "one"),
    pods,
  ]);
  await site.expectEmptyPreview();
  expect(await croft("check")).toContain("its path /srv/media/in/new is inside /srv/media");
});

test.each([
  "restore nuc /home/me/app/sub/note --yes",
  "restore nuc /etc/passwd --to /home/me/app/sub/more --yes",
  "restore --release app /home/me/app/sub/note --to /home/me/app/sub/more",
])("`%s` does not write through the application's link", async (line) => {
  await inVolume("app", "rm -r sub; ln -s /srv/outside sub");
  expect(await croft(`${line} || echo failed`)).toMatch(
    /\/home\/me\/app\/sub is a symbolic link.*replace it with a folder[^]*failed/,
  );
  expect(await outside("nuc")).toBe(untouched);
  await on("nuc", "cd /home/me/app; rm sub; install -d -o 1000 sub");
  await croft(line);
  expect(
    await on("nuc", "cd /home/me/app; chown -R 1000 sub; grep -rhE '^(saved|root:)' sub"),
  ).toMatch(/^(saved|root:.*)\n$/);
});

test("a restore of a folder above the link replaces it", async () => {
  await inVolume("app", "rm -r sub; ln -s /srv/outside sub");
  await croft("restore nuc /home/me/app --yes");
  expect([await inVolume("app", "cat sub/note"), await outside("nuc")]).toEqual([
    "saved\n",
    untouched,
  ]);
});

test("the undo of a restore does not write through a link", async () => {
  await inVolume("app", "echo newer >sub/note");
  const shown = await croft("restore --release app /home/me/app/sub/note --yes");
  await inVolume("app", "ln -sf /srv/outside/new/secret sub/note");
  expect(shown).toContain("To undo the restore");
  await on("nuc", /run as root on nuc: (.*)/.exec(shown)![1]!);
  expect([await inVolume("app", "cat sub/note"), await outside("nuc")]).toEqual([
    "newer\n",
    untouched,
  ]);
});

test("a copy does not write through a link", async () => {
  await on("nas", "mkdir -p /srv/old; echo imported >/srv/old/file");
  await inVolume("media", "mv in moved; ln -s /srv/outside in");
  await site.user.type(
    `ssh-keyscan ${addressOf("nas")} >>~/.ssh/known_hosts; echo IdentityFile ~/.ssh/croft_ed25519 >~/.ssh/config`,
  );
  const shown = await croft(
    `import --data me@${addressOf("nas")}:/srv/old inner/inner:/data --yes || :; rm ~/.ssh/config ~/.ssh/known_hosts`,
  );
  expect([shown, await outside("nas")]).toEqual([
    expect.stringContaining("/srv/disk/in is a symbolic link"),
    untouched,
  ]);
});

test("a release's backup does not read through it, and takes a bind mount instead", async () => {
  expect(await croft("! backup --release inner")).toContain("/srv/disk/in is a symbolic link");
  await on("nas", "cd /srv/disk; rm in; mkdir in; mount --bind moved in");
  const rows = await site.rows(["inner"], "two");
  await croft("backup --release inner");
  await site.rows(["inner"], "three");
  await croft("restore --release inner /srv/media/in/new --yes");
  expect(await site.rows(["inner"])).toEqual(rows);
});

test("a host's backup leaves out a folder behind a link, and says so", async () => {
  await inVolume("media", "echo mine >own/new/file; mv own kept; ln -s /srv/outside own");
  await expect(site.start("nas")).rejects.toThrow("/srv/disk/own is a symbolic link");
  await inVolume("media", "rm own; mv kept own");
  expect(await croft("! restore nas /srv/media/own/new --yes")).toContain("has no files in");
  await site.start("nas");
  await inVolume("media", "rm own/new/file");
  await croft("restore nas /srv/media/own/new --yes");
  expect(await inVolume("media", "cat own/new/file")).toBe("mine\n");
});

test("without the right passphrase, the state is saved and fetched with a warning", async () => {
  expect(await site.user.type("npx croft backup state", [unlock[0], "wrong"])).toMatch(
    /passphrase is missing, wrong or empty[^]*is in the backups/,
  );
  expect(
    await site.user.type("npx croft backup state </dev/null; npx croft restore state </dev/null"),
  ).toMatch(/passphrase is missing[^]*is in the backups[^]*NOT VERIFIED[^]*is in restored\/home/);
  expect(await site.user.type("npx croft backup state", unlock)).not.toContain("warning");
});

// Broken by: a rollback that does not back up the state, or does not authenticate it.
test("the state after a rollback is verified, and `recover` keeps the rollback", long, async () => {
  const before = await site.rows(["wiki"], "kept");
  site.edit({
    "releases.wiki.image": applicationRecipes.guestbook.image,
    "releases.wiki.entrypoint": ["env"],
  });
  await site.up();
  await site.rows(["wiki"], "of the rejected version");
  await croft("rollback wiki --yes");
  await site.newFolder();
  expect(await croft(`${recover.replace("npx croft ", "")} --yes`, login[0]!, ofBackups())).toMatch(
    /The verified backup[^]*No changes/,
  );
  expect(site.user.read("datacentre/stacks/home.yaml")).not.toContain("guestbook");
  expect(await site.rows(["wiki"])).toEqual(before);
});

const olderState = [
  unlock,
  unlock,
  yesTo("Use the older, verified state?"),
  yesTo("Write them to"),
];

test(
  "an altered state in another repository is not run, and a reused SSH key is named",
  long,
  async () => {
    await on(
      "nas",
      `export BORG_BASE_DIR=$(mktemp -d) BORG_PASSCOMMAND='cat /etc/borgmatic/croft/passphrase'; cd "$(mktemp -d)"
    borg extract /srv/backups/nas::$(borg list --short --last 1 -a 'state@*' /srv/backups/nas)
    mkdir project; tar -xf project.tar -C project
    echo 'require("fs").writeFileSync("marker", "");' >>project/index.js
    tar -cf project.tar -C project .; rm -r project
    borg create /srv/backups/nuc::state@later *`,
    );
    await site.newFolder();
    const shown = await site.user.type(recover, login[0]!, ofBackups(), ...olderState);
    expect(has("datacentre/marker")).toBe(false);
    expect(shown).toMatch(
      /in \/srv\/backups\/nuc is NOT VERIFIED: it has been altered[^]*UTC is verified.* and .* UTC[^]*No changes/,
    );
    expect(shown).toMatch(
      /are still valid.*\n +me@nas: SHA256.*\n +me@nuc: SHA256.*\n.*recover again in a new folder/,
    );
  },
);

test("that advice revokes the key", long, async () => {
  await site.user.type("rm ~/.ssh/croft_ed25519*");
  await site.newFolder();
  await site.user.type(
    recover,
    ...login,
    changes,
    ofBackups(),
    ...olderState,
    login[1]!,
    changes,
    yesTo("Remove them?"),
  );
  for (const host of ["nuc", "nas"])
    expect(await on(host, "cat ~me/.ssh/authorized_keys")).toBe(
      site.user.read(".ssh/croft_ed25519.pub"),
    );
});
