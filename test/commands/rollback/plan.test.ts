/**
 * Which versions a rollback writes. The whole command is shown in
 * test/lab/upgrades/application-upgrades.
 */
import { expect, test } from "vitest";
import { parseRollback } from "#commands/rollback/command";
import { planImage, planVersions } from "#commands/rollback/plan";
import type { Release } from "#components/releases/schema";
import { smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const programs = { app: { image: "app:2" }, cache: { image: "redis:8" } };
const [wiki] = siteOf({ ...stackDocument("lab"), releases: { wiki: { programs } } }).releases as [
  Release,
];
const [own] = smallSite().releases as [Release];
const published = { ...own, published: { url: "oci://example.org/page", version: "2.0.0" } };

test("a container gets its recorded image, and one that is newer than the backup keeps its own", () =>
  expect(planVersions(wiki, { app: "old" }, { app: "new", cache: "same" })).toEqual({
    app: "old",
    cache: "same",
  }));

test("an older backup has no versions, nor has a nightly one of a chart", () =>
  expect([
    planVersions(wiki, {}, { app: "new" }),
    planVersions(published, { web: "image" }, {}),
  ]).toEqual([undefined, undefined]));

test("a published chart gets its recorded version", () =>
  expect(
    planVersions(
      published,
      { "chart.version": "1.0.0", web: "image" },
      { "chart.version": "2.0.0" },
    ),
  ).toEqual({
    "chart.version": "1.0.0",
  }));

test("what Croft cannot write is listed, and following that is enough", () => {
  const recorded = { "chart.version": "1.0.0", "values.image.tag": "1" };
  expect(() =>
    planVersions(own, recorded, { "chart.version": "2.0.0", "values.db.image": "db:2" }),
  ).toThrow(
    `Nothing was changed. Do this first, without an \`npx croft up\`, and run this again:
  put version 1.0.0 of the chart back into charts/visits
  remove releases.page.values.db.image from the inventory
  set releases.page.values.image.tag to "1" in the inventory`,
  );
  expect(planVersions(own, recorded, recorded)).toEqual(recorded);
  expect(() => planVersions(wiki, { db: "db:1@sha256:0" }, { app: "new" })).toThrow(
    "declare the container db in releases.wiki again, which ran db:1",
  );
});

const [old, moved] = ["a".repeat(64), "b".repeat(64)] as const;
const tagged = { repository: "example.org/app", tag: "latest" };

// Broken by: writing only the tag, whose rows lead to the image that has failed.
test.each([
  ["has the same digest", [old], { image: tagged, isLocked: true }],
  ["no longer has the tag", [], { image: tagged, isLocked: false }],
  ["has another digest", [moved], { image: { ...tagged, sha256: old }, isLocked: false }],
])(
  "if the lock file %s, the image is written to be exactly the old one",
  (_, digests, expected) => {
    const row = {
      name: tagged.repository,
      version: "latest",
      architecture: "amd64",
      source: "",
    } as const;
    const sources = {
      catalogue: [],
      lock: digests.map((sha256) => ({ ...row, sha256 })),
      mirror: undefined,
    };
    expect(planImage(`example.org/app:latest@sha256:${old}`, sources)).toEqual(expected);
  },
);

test.each([
  [[], "name a release, like wiki"],
  [["wiki", "shop"], "shop: name one release at a time"],
])("the releases %j are refused", (names, message) =>
  expect(() => parseRollback([...names, "--stack", "home"])).toThrow(message),
);

test("a build goes back by its tag, unless the container has changed between `build` and `image`", () => {
  const [toy] = siteOf({ ...stackDocument("lab"), releases: { app: { build: "../toy" } } })
    .releases as [Release];
  const built = { app: "builds.croft.internal/app/app:src-0123456789ab" };
  expect(planVersions(toy, built, { app: "new" })).toEqual(built);
  expect(() => planVersions(toy, { app: "app:1" }, built)).toThrow(
    "`image: app:1` again, in place of its `build`",
  );
  expect(() => planVersions(wiki, built, { app: "new" })).toThrow(
    "its `build` again, in place of its `image`",
  );
});
