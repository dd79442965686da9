/** Which paths are backed up by default, and how. */
import { expect, test } from "vitest";
import { planUpgrade } from "#components/releases/upgrade/plan";
import { siteVolumes } from "#components/data/volumes/model";
import { siteOf } from "#test/commands/host/site";
import { deployment } from "#test/support/charts";
import { siteWith } from "../../releases/charts/rendered-site";

type Paths = Readonly<Record<string, Readonly<Record<string, string | object>>>>;

/** @param paths by release and mount path */
function siteOfPaths(paths: Paths, modes: object = {}) {
  const releases = Object.entries(paths).map(([name, mounts]) => {
    const volumes = Object.entries(mounts).map(([mountPath, path]) => [
      mountPath,
      typeof path === "string" ? { path } : path,
    ]);
    return [name, { image: "a:1", host: "nuc", volumes: Object.fromEntries(volumes) }];
  });
  const text = `releases: ${JSON.stringify(Object.fromEntries(releases))}`;
  return siteOf(["nuc", "nas"], text, "nas:/srv/backups", `  releases: ${JSON.stringify(modes)}\n`);
}

const coverageOf = (...args: Parameters<typeof siteOfPaths>) =>
  siteVolumes(siteOfPaths(...args)).map((volume) => {
    const excluded = volume.kind === "path" ? volume.excluded : [];
    return [volume.release.name, volume.name, volume.coverage, ...excluded].join(" ");
  });

const database = "/var/lib/postgresql/data";

test.each<[string, Paths, string[]]>([
  ["one writer pauses, also below /home", { a: { "/d": "/home/me/a" } }, ["a /home/me/a paused"]],
  [
    "system folders, sockets and read-only paths are left out",
    { a: { "/1": "/run/udev", "/2": "/srv/a.sock", "/3": { path: "/srv/b", readOnly: true } } },
    ["a /run/udev uncovered", "a /srv/a.sock uncovered", "a /srv/b uncovered"],
  ],
  [
    "one of several writers copies live",
    { a: { "/d": "/srv/media" }, b: { "/d": "/srv/media" } },
    ["a /srv/media live", "b /srv/media folder"],
  ],
  [
    "a database's folder never is",
    { a: { "/d": "/srv/db" }, b: { [database]: "/srv/db" } },
    ["a /srv/db folder", "b /srv/db paused"],
  ],
  [
    "a file manager's copy leaves out what has a consistent one, and the backups",
    { a: { "/d": "/srv" }, b: { "/d": "/srv/b" } },
    ["a /srv live /srv/b /srv/backups /srv/croft-local /srv/croft/volumes", "b /srv/b paused"],
  ],
  [
    "a path in another of the same release is copied once",
    { a: { "/1": "/srv/a", "/2": "/srv/a/db" } },
    ["a /srv/a paused", "a /srv/a/db folder"],
  ],
])("%s", (_, paths, expected) => expect(coverageOf(paths)).toEqual(expected));

test("the mode that one writer chooses holds for the others, but not for a database", () => {
  const modes = { a: { volumes: { "/srv/media": "none" } } };
  const first = { "/d": "/srv/media" };
  expect(coverageOf({ a: first, b: first }, modes)).toEqual([
    "a /srv/media none",
    "b /srv/media none",
  ]);
  expect(coverageOf({ a: first, b: { [database]: "/srv/media" } }, modes)).toEqual([
    "a /srv/media folder",
    "b /srv/media paused",
  ]);
});

test("an upgrade knows what its backup lacks", () => {
  const paths = { a: { "/1": "/srv/a", "/2": "/srv/films", "/3": "/etc/localtime" } };
  const site = siteOfPaths(paths, { a: { volumes: { "/srv/films": "none" } } });
  expect(planUpgrade(site, "a", "home", site.hosts[0])).toMatchObject({
    savedPaths: ["/srv/a"],
    unsaved: ["/srv/films"],
  });
});

test("the host path of a chart on a known node is backed up too", () => {
  const pod = {
    containers: [{ name: "app", image: "a:1", volumeMounts: [{ name: "d", mountPath: "/d" }] }],
    volumes: [{ name: "d", hostPath: { path: "/srv/wiki" } }],
  };
  const backups = { to: "one:/srv/backups" };
  const site = siteWith([deployment("wiki", "a:1", {}, pod)], {}, { backups });
  expect(siteVolumes(site)).toMatchObject([{ name: "/srv/wiki", coverage: "paused" }]);
});
