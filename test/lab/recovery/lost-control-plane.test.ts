/**
 * docs/recovery on the site that `init` writes for three machines, which are all control planes.
 * Each test continues where the one before has ended. Not proved here: that the API answers
 * meanwhile.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  changes,
  each,
  login,
  notes,
  preparation,
  RecoverySite,
  sudo,
  unlock,
  yesTo,
} from "../support/recovery";

const site = new RecoverySite("trio-lost", ["a", "b", "c", "d", "e"]);
const { addressOf } = site;
const long = { timeout: 3_600_000 };
beforeAll(() => site.create());
afterAll(() => site.remove());

const all = ["wiki", "papers", "away"];

test("three machines have a cluster and backups", long, async () => {
  const machines = ["a", "b", "c"].map((name) => `me@${addressOf(name)}`).join(" ");
  await site.user.type(
    `npx croft init home ${machines}`,
    ...login,
    ...login,
    ...login,
    ["Use these roles?", "y"],
    changes,
    sudo,
    sudo,
    sudo,
    ["Virtual IP [none]", ""],
    ["[b:/srv/backups]", ""],
    ["[none]", ""],
    ["Your domain [none]", ""],
  );
  site.edit({
    releases: {
      wiki: notes("1Gi", { page: { name: "wiki", port: 8080 } }),
      papers: notes("/srv/papers", { host: "a" }),
      away: notes("1Gi", { host: "b" }),
    },
    "backups.releases": { papers: { volumes: { "/srv/papers": "stopped" } } },
  });
  await site.firstUp();
  await site.rows(all, "one");
  await site.start("a");
});

test("the first one dies, is declared offline, and is then replaced", long, async () => {
  await site.rows(all, "two");
  await site.machines.lab("fault", "crash", "a");
  site.controlPlane = "c";
  site.edit({ "hosts.a.state": "offline" });
  await site.user.type("npx croft up --yes", unlock);
  await site.user.type(
    `npx croft host replace a me@${addressOf("d")}`,
    unlock,
    ...preparation,
    yesTo("Replace a?"),
  );
  expect(await site.rows(all)).toEqual({ ...each(all, "one"), away: ["one", "two"] });
  await site.machines.on("d", "! grep -r 'started empty' /var/log/pods");
  await site.expectEmptyPreview();
});

test("the backup host is replaced while it runs, and keeps its backups", long, async () => {
  const line = `npx croft host replace b me@${addressOf("e")}`;
  expect(await site.user.type(`! ${line}`, [unlock[0], "wrong"])).toContain("incorrect passphrase");
  const before = await site.rows(all, "three");
  await site.user.type(line, unlock, ...preparation, yesTo("Replace b?"));
  expect(await site.rows(all)).toEqual(before);
  expect(await site.user.type("npx croft backup --release away; npx croft restore")).toContain(
    "release away: 2 backups",
  );
  await site.expectEmptyPreview();
});

test("the state of a failed run is saved, and a restore takes it", long, async () => {
  site.edit({ "releases.broken": notes("1Gi", { command: ["false"], timeout: "20s" }) });
  expect(await site.user.type("! npx croft up --yes", unlock)).toContain(
    "The state of this failed run is in the backups of b",
  );
  expect(await site.user.type("npx croft restore state", unlock)).toContain("The verified state");
  expect(site.user.read("datacentre/restored/home/state.json")).toContain("releases-broken");
});
