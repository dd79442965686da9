/**
 * What the status says about the modes and sizes of volumes.
 * test/components/data/volumes/sizes.test.ts runs the hosts' side.
 */
import { expect, test } from "vitest";
import { uncoveredWarnings } from "#components/data/recovery/coverage";
import { siteOf } from "../../support/stacks";
import {
  ago,
  answer,
  type Answers,
  monitoredLab,
  node,
  objects,
  podOf,
  problems,
  report,
  repositories,
} from "./answers";

const GIB = 2 ** 30;
const volumes = {
  "/var/lib/mysql": { size: "9Gi", name: "db" },
  "/library": { size: "2Gi", name: "library" },
  "/cache": { size: "20Mi", name: "cache", local: true },
  "/in": { path: "/srv/home/my scans" },
};

function siteWith(modes: object = {}, backups: object = {}) {
  const releases = { app: { volumes: { "/srv/home/my scans": "live", ...modes } } };
  return siteOf({
    ...monitoredLab,
    backups: { to: "gate:/srv/backups", releases, ...backups },
    releases: {
      app: { image: "app:1", host: "node2", volumes },
      shop: { chart: "charts/visits", namespace: "shop", allow: ["no-backup"] },
    },
  });
}

const names = ["app/db", "app/library", "shop/own"];
const claims = (facts = {}) =>
  answer({ claims: names.map((name) => `${name} used`).join("\n"), ...facts });
const local = (facts = {}) => answer({ claims: "app/cache used", ...facts });
const note = "app/db 9 9\napp/library 5 5\n/srv/home/my%20scans 7 7\n";
const backup = (facts = {}) =>
  answer({ since: ago(9000), newest: ago(60), "sizes:release@app": note, ...facts });
const cluster = objects(
  node("node3"),
  podOf("app", "app"),
  ...names.map((name) => `PersistentVolumeClaim|${name.replace("/", "|")}|||||||{}`),
);
const look = (all: Answers = {}, site = siteWith(), node2: Answers = { local: local() }) =>
  report(
    {
      all: {
        cluster,
        claims: claims(),
        backup: backup(),
        repositories: repositories(["release@app@1Z"]),
        ...all,
      },
      node2,
    },
    site,
  );

test.each([
  [{}, 4],
  [{ library: "none" }, 3],
  [{ cache: "none" }, 3],
  [{ "/srv/home/my scans": "none" }, 3],
])("with %o, %i volumes count as covered, and none is warned of", (modes, covered) => {
  const { attention, notes, layers } = look({}, siteWith(modes));
  expect([attention, notes, uncoveredWarnings(siteWith(modes))]).toEqual([[], [], []]);
  expect(layers["volumes"]?.summary).toBe(`5 volumes in use, ${covered} covered by backups`);
});

test("a path that the hosts' backups exclude is still in its release's", () => {
  const site = siteWith({}, { folders: ["/"], releases: {}, exclude: ["/srv/home"] });
  expect([uncoveredWarnings(site), look({}, site).notes]).toEqual([[], []]);
});

test("a path whose backup has shrunk is named as it is written", () => {
  const shrunk = backup({ "sizes:release@app": `/srv/home/my%20scans ${GIB} ${3 * GIB}` });
  expect(problems(look({ backup: shrunk }))).toEqual([
    "release app: the backup of /srv/home/my scans has shrunk from 3.0 GiB to 1.0 GiB",
  ]);
});

test("a stop of more than a minute is noted until the advice is followed, which spares databases", () => {
  const after = (seconds: number, modes = {}) =>
    look({ backup: backup({ "downtime:app": `${seconds}\n` }) }, siteWith(modes)).notes;
  expect(after(61)).toEqual([
    {
      subject: "release app",
      problem: "its last backup has paused or stopped it for 61 seconds",
      advice: expect.stringMatching(
        /^If library holds .*`library: live` to `backups.releases.app.volumes`/,
      ),
    },
  ]);
  expect([after(60), after(61, { library: "live" })]).toEqual([[], []]);
});

test("a volume above its size is a problem, also a local one and a chart's without backups", () => {
  const sizes = names.map((name) => `${9 * GIB}\t/srv/home/volumes/${name}/data`).join("\n");
  const found = look(
    { claims: claims({ sizes }), "claim sizes": answer({ declared: `app/db 1\nshop/own ${GIB}` }) },
    siteWith(),
    { local: local({ sizes: `${200 * 2 ** 20}\t/srv/croft-local/app/cache/data` }) },
  );
  expect(problems(found)).toEqual([
    "volume app/library: has 9.0 GiB, more than its declared size of 2.0 GiB",
    "volume shop/own: has 9.0 GiB, more than its declared size of 1.0 GiB",
    "volume app/cache: has 200 MiB, more than its declared size of 20 MiB",
  ]);
  expect(found.attention[1]?.advice).toContain("pvc own croft.internal/size=14Gi");
});

test("leftovers are listed once each, with their sizes", () => {
  const left = (leftovers: string) => ({ leftovers, sizes: `${GIB}\t${leftovers}` });
  const { notes } = look(
    {
      claims: claims(left("/srv/home/volumes/app/db/before-restore-1")),
      leftovers: answer(left("/srv/home/my scans/.croft-restore/restoring")),
    },
    siteWith(),
    { local: local(left("/srv/croft-local/app/db/before-move-2")) },
  );
  expect(notes.map(({ subject, problem }) => `${subject} ${problem}`)).toEqual([
    "leftover node1:/srv/home/volumes/app/db/before-restore-1 holds data from before a restore (1.0 GiB)",
    "leftover node2:/srv/croft-local/app/db/before-move-2 holds data from before a move (1.0 GiB)",
    "leftover node1:/srv/home/my scans/.croft-restore/restoring belongs to an unfinished restore (1.0 GiB)",
  ]);
  expect(notes[2]?.advice).toContain("rm -rf '/srv/home/my scans/.croft-restore/restoring'");
});
