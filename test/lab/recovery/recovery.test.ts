/**
 * docs/recovery, typed into a terminal: the main machine and the workstation are lost together.
 * Each test continues where the one before has ended. Not proved here: an external backup server,
 * and NFS.
 */
import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { printFigures } from "#bench/figures";
import { guestbook } from "../support/applications";
import { suiteTest } from "../support/gate";
import {
  changes,
  each,
  login,
  notes,
  preparation,
  RecoverySite,
  unlock,
  yesTo,
} from "../support/recovery";

const site = new RecoverySite("recovery", ["nuc", "nas", "spare", "other"]);
const { addressOf } = site;
const long = { timeout: 3_600_000 };
beforeAll(() => site.create());
afterAll(() => site.remove());

/** The first commands of a page in docs/recovery. */
function commandsOf(page: string): string {
  return /```sh\n([^]*?)```/
    .exec(readFileSync(`docs/recovery/${page}.md`, "utf8"))![1]!
    .replace("192.168.1.12", addressOf("nas"))
    .replace("192.168.1.13", addressOf("spare"));
}

const onNuc = { host: "nuc" };
const releases = {
  book: guestbook,
  wiki: notes("1Gi", { page: { name: "wiki", port: 8080 } }),
  todo: notes("1Gi"),
  feeds: notes("1Gi"),
  papers: notes("/srv/papers", onNuc),
  photos: notes("/srv/photos", onNuc),
  diary: notes("/home/diary", { ...onNuc, allow: ["no-backup"] }),
  split: { programs: { front: notes("1Gi", onNuc), back: notes("1Gi", { host: "nas" }) } },
  cache: notes("/srv/cache", { ...onNuc, allow: ["no-backup"] }),
  away: notes("1Gi", { host: "nas" }),
};
const restored = [
  "book/guestbook",
  "wiki",
  "todo",
  "feeds",
  "papers",
  "photos",
  "diary",
  "split/front",
  "split/back",
];
const all = [...restored, "cache", "away"];

const seconds = { up: 0, extract: 0, replace: 0 };
async function timed<T>(what: keyof typeof seconds, work: () => Promise<T>): Promise<T> {
  const began = Date.now();
  return work().finally(() => (seconds[what] = Math.round((Date.now() - began) / 1000)));
}

test("a site with ten releases is backed up, and says what to write down", long, async () => {
  await site.init(["nuc", "nas"]);
  site.edit({
    releases,
    "backups.releases": {
      papers: { volumes: { "/srv/papers": "stopped" } },
      photos: { volumes: { "/srv/photos": "live" } },
    },
  });
  site.user.write("datacentre/taxes.txt", "not of the project");
  expect(await timed("up", () => site.firstUp())).toContain(commandsOf("lost-workstation"));
  await site.rows(all, "backed up");
  await site.start("nuc");
  await site.rows(all, "too late");
  const extract = `set -e; cd "$(mktemp -d)"; export BORG_BASE_DIR=$PWD BORG_PASSCOMMAND='cat /etc/borgmatic/croft/passphrase'
    for one in /srv/backups/*; do for name in $(borg list --short -a 'release@*' $one); do borg extract $one::$name; done; done`;
  await timed("extract", () => site.machines.on("nas", extract));
});

test("the first command brings back the project, and names the dead host", long, async () => {
  const files = ["stacks/home.yaml", "Pulumi.home.yaml", "Pulumi.yaml", "artifacts/lock.yaml"];
  const texts = () => files.map((file) => site.user.read(`datacentre/${file}`));
  const before = texts();
  await site.machines.lab("fault", "crash", "nuc");
  await site.newWorkstation();
  const shown = await site.user.type(
    commandsOf("lost-workstation"),
    ...login,
    changes,
    ["Passphrase of the backups:", site.backupPassphrase],
    unlock,
    yesTo("Write them to"),
    yesTo("Remove them?"),
  );
  expect(shown).toMatch(/nuc does not answer at .*\n +npx croft host replace nuc me@ADDRESS/);
  expect(shown).not.toContain(site.backupPassphrase);
  expect(texts()).toEqual(before);
  expect(site.user.read("datacentre/package.json")).toMatch(/"file:croft-[\d.]+tgz"/);
  expect(existsSync(site.user.path("datacentre/taxes.txt"))).toBe(false);
  expect(await site.machines.on("nas", "cat ~me/.ssh/authorized_keys")).toBe(
    site.user.read(".ssh/croft_ed25519.pub"),
  );
});

suiteTest("a run with the dead host says how to replace it", async () => {
  expect(await site.user.type("! npx croft up", unlock)).toContain("host replace nuc USER@ADDRESS");
});

test("after the second command, every row of the last backup is there", long, async () => {
  const keys = async () =>
    (
      await site.machines.on(
        "nas",
        "wg show wg0 peers; grep croft-backups-nuc /root/.ssh/authorized_keys",
      )
    )
      .trim()
      .split("\n");
  const formerKeys = await keys();
  const shown = await timed("replace", () =>
    site.user.type(
      commandsOf("dead-machine"),
      unlock,
      ...preparation,
      yesTo("Restore them too?"),
      yesTo("Replace nuc?"),
    ),
  );
  const plan = shown.split("Replace nuc?")[0];
  expect(plan).toMatch(/\nbook +\S+ \S+, \d+ \w+ ago +db-var-lib-mysql\n/);
  expect(plan).toMatch(/\ncache +NO BACKUP +\/srv\/cache will be empty\n/);
  expect(shown).toContain("https://home.internal is ready.");
  site.controlPlane = "spare";
  expect(await site.rows(all)).toEqual({
    ...each(restored, "backed up"),
    cache: [],
    away: ["backed up", "too late"],
  });
  expect(
    await site.machines.on("spare", "cd /var/log/pods; grep -rl 'started empty' | cut -d _ -f 1"),
  ).toBe("cache\n");
  expect((await keys()).map((key) => formerKeys.includes(key))).toEqual([false, false]);
  await site.user.type("npx croft backup --release split");
  await site.expectEmptyPreview();
  const { up, extract, replace } = seconds;
  printFigures("Replacing a host, in seconds", [
    ["the first up", up],
    ["borg extract", extract],
    ["host replace, against their sum", replace, up + extract],
  ]);
});

suiteTest("the dead machine comes back, and reaches neither the mesh nor the backups", async () => {
  await site.machines.lab("fault", "start", "nuc");
  await expect
    .poll(() => site.machines.on("nuc", "wg show wg0 peers"), { timeout: 60_000 })
    .toContain("=");
  await expect(
    site.machines.on(
      "nuc",
      "ssh -F /etc/borgmatic/croft/ssh_config -o ConnectTimeout=20 backups true",
    ),
  ).rejects.toThrow("timed out");
  expect(await site.rows(["away"])).toEqual({ away: ["backed up", "too late"] });
  await site.machines.lab("fault", "crash", "nuc");
});

// Broken by: one run, in which Pulumi's plugin skips the new route and still succeeds.
suiteTest("an `up` that begins without the API applies everything", long, async () => {
  await site.machines.on(
    "spare",
    "systemctl stop kubelet; crictl --timeout 60s stop $(crictl ps -q --name '^kube-apiserver$')",
  );
  site.edit({ "releases.todo.page": { name: "todo", port: 8080 } });
  await site.user.type("npx croft up --yes", unlock);
  expect(await site.kubectl("get ingress -A")).toContain("todo.home.internal");
});

suiteTest(
  "the backup host is replaced without its disk, and the others lose nothing",
  long,
  async () => {
    await site.rows(["wiki"], "since");
    await site.machines.lab("fault", "crash", "nas");
    const shown = await site.user.type(
      `! npx croft host replace nas me@${addressOf("other")}`,
      unlock,
      ...preparation,
      yesTo("Go on with empty repositories?"),
      yesTo("Replace nas?"),
      yesTo("Start them empty?"),
      yesTo("Restore these?"),
    );
    expect(shown).toMatch(
      /\naway +NO BACKUP[^]*Not everything is back[^]*away: \S+ has started empty/,
    );
    expect(await site.rows(["wiki", "away", "split/front"])).toEqual({
      wiki: ["backed up", "since"],
      away: [],
      "split/front": ["backed up"],
    });
    await site.user.type("npx croft backup --release wiki");
    await site.expectEmptyPreview();
  },
);
