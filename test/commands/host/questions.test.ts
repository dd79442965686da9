/** The questions of `host replace` that combinations.test.ts does not reach. */
import { expect, test } from "vitest";
import { chooseBackups } from "#commands/host/choose";
import { chooseVersions, type VersionSources } from "#commands/host/choose-versions";
import { chooseSources } from "#commands/host/choose-sources";
import { ownersSteps } from "#commands/host/plan";
import { refuseMovedBackups } from "#commands/host/refusals";
import { planTransfers } from "#commands/host/transfers";
import { planDataPlaces } from "#components/releases/data/guard";
import type { Site } from "#inventory/site";
import { siteOf } from "./site";
import { World } from "./world";

const wiki = { image: "wiki:3", volumes: { "/db": "1Gi", "/files": "1Gi" } };
const site = siteOf(["nuc", "nas"], `releases: ${JSON.stringify({ wiki })}`, "nas:/srv/backups");
const transfers = planTransfers(site, ["nuc"], planDataPlaces(site, "home").volumes);
const [db, files] = transfers.map(({ folder }) => folder) as [string, string];
const version = (tag: number) => ({ wiki: `docker.io/library/wiki:${tag}` });

/** @param answers without any, there is no terminal */
async function plan(world: World, answers: string[], sources: Partial<VersionSources> = {}) {
  const shown: string[] = [];
  const ask = (question: string) => (shown.push(question), Promise.resolve(answers.shift()!));
  const context = {
    site,
    say: (line: string) => void shown.push(line),
    ...(answers.length > 0 && { ask }),
  };
  const formers = site.hosts.filter(({ name }) => name === "nuc");
  const running = world.isRunning ? ["nuc"] : [];
  const judged = {
    ...(await chooseSources(transfers, world.findings, context)),
    formers,
    running,
    damaged: [],
    installed: {},
  };
  const choices = await chooseBackups(judged, world.backups, context);
  const all = {
    stored: new Map([["wiki", { versions: version(2), changedAt: Infinity }]]),
    declared: () => version(3),
    obstacle: () => Promise.resolve(undefined),
    ...sources,
  };
  const versions = await chooseVersions({ ...judged, choices }, world.backups, all, context);
  expect(answers, "answers that were not needed").toEqual([]);
  return { ...judged, choices, versions, shown: shown.join("\n") };
}

/** The former machine has the database, and an empty folder for the files. */
function worldWith(backupVersions?: Record<string, string>): World {
  const world = new World();
  world.former.set(db, { content: "files" }).set(files, { content: "empty" });
  if (backupVersions)
    world.archives.set("wiki", { volumes: ["wiki-db", "wiki-files"], versions: backupVersions });
  return world;
}

const dead = (world: World) => Object.assign(world, { isRunning: false });

test("an empty folder is copied without a question, unless its backup has files", async () => {
  expect((await plan(worldWith(), [])).copies).toHaveLength(2);
  await expect(plan(worldWith(version(2)), [])).rejects.toThrow(
    /is empty on the former nuc, and its backup has files[^]*run the command in a terminal/,
  );
});

test("such a volume is restored alone, or accepted empty, or nothing is changed", async () => {
  const restored = await plan(worldWith(version(2)), ["yes"]);
  expect([restored.copies.map(({ folder }) => folder), restored.choices]).toMatchObject([
    [db],
    [{ volumes: ["wiki-files"], missing: [] }],
  ]);
  expect((await plan(worldWith(version(2)), ["no", "yes"])).choices).toEqual([
    { release: "wiki", volumes: [], folders: [], missing: ["wiki-files"] },
  ]);
  await expect(plan(worldWith(version(2)), ["no", "no"])).rejects.toThrow("Nothing was changed.");
});

test("volumes that should have a backup start empty only if the owner says so", async () => {
  await expect(plan(dead(worldWith()), [])).rejects.toThrow(
    "wiki-db of wiki, wiki-files of wiki, but none was found",
  );
  const { choices, versions } = await plan(dead(worldWith()), ["yes"]);
  expect([choices[0]!.missing, versions]).toEqual([["wiki-db", "wiki-files"], {}]);
});

test("restored data start with the versions of their backup, and the owner chooses if others are newer", async () => {
  expect((await plan(dead(worldWith(version(1))), [])).versions).toEqual({ wiki: version(1) });
  const older = await plan(worldWith(version(1)), ["yes", "yes"]);
  expect(older.shown).toContain("wiki was upgraded after its backup (wiki 1 -> 2)");
  expect(older.versions).toEqual({ wiki: version(1) });
  expect((await plan(worldWith(version(1)), ["yes", "no"])).versions).toEqual({ wiki: version(2) });
});

test.each<[string, Record<string, string>, Partial<VersionSources>]>([
  ["Nothing records which versions", {}, {}],
  [
    "not available: its build is lost",
    version(1),
    { obstacle: () => Promise.resolve("its build is lost") },
  ],
  ["declare the container old", { old: "old:1" }, {}],
])("the declared versions start only if the owner says so: %s", async (text, recorded, sources) => {
  await expect(plan(dead(worldWith(recorded)), [], sources)).rejects.toThrow(text);
  await expect(plan(dead(worldWith(recorded)), ["no"], sources)).rejects.toThrow(
    "Give wiki the versions",
  );
  expect((await plan(dead(worldWith(recorded)), ["yes"], sources)).versions).toEqual({});
});

test("the backups may get another folder only on their own new machine", () => {
  const stored = { host: "nas", folder: "/mnt/old" };
  expect(() => refuseMovedBackups(site, ["nuc"], stored)).toThrow("Undo that edit of `backups.to`");
  refuseMovedBackups(site, ["nas"], stored);
  expect(planTransfers(site, ["nas"], {}, stored.folder)).toEqual([
    { kind: "backups", host: "nas", folder: "/srv/backups", source: "/mnt/old" },
  ]);
});

test("what is left on the former disk is named before the advice to erase it", () =>
  expect(
    ownersSteps(site, site.hosts[1]!, ["/var/lib/prometheus: its history"]).join("\n"),
  ).toMatch(
    /were not copied[^]*\/var\/lib\/prometheus: its history\nOnly then, erase the former disk/,
  ));

test("the nightly backup of a chart has only its images, so its time or those images decide", async () => {
  const facts = {
    images: [{ image: "docker.io/library/shop:3" }],
    claims: { created: ["data"], mounted: [] },
    requests: [],
  };
  const shop = {
    name: "shop",
    namespace: "shop",
    chart: "shop.tgz",
    published: {},
    rendering: { facts },
  };
  const context = { site: { ...site, releases: [shop] } as unknown as Site, say: () => undefined };
  const choose = (image: string, changedAt: number) => {
    const world = new World();
    world.archives.set("shop", {
      volumes: ["data"],
      versions: { shop: `docker.io/library/${image}` },
    });
    const choices = [
      {
        release: "shop",
        archive: "release@shop@2026-12-01T02:00:00Z",
        volumes: ["data"],
        folders: [],
      },
    ];
    const known = { formers: [], releases: ["shop"], lost: [], installed: {}, choices };
    const sources = {
      stored: new Map([["shop", { versions: { "chart.version": "2.0.0" }, changedAt }]]),
      declared: () => ({ "chart.version": "3.0.0" }),
      obstacle: () => Promise.resolve(undefined),
    };
    return chooseVersions(known, world.backups, sources, context);
  };
  expect(await choose("shop:2", 0)).toMatchObject({ shop: { "chart.version": "2.0.0" } });
  expect(await choose("shop:3", Infinity)).toEqual({});
  await expect(choose("shop:1", Infinity)).rejects.toThrow(
    "except that it ran docker.io/library/shop:1",
  );
});
