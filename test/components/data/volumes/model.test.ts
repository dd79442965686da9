/** The model of a site's data. */
import { expect, test } from "vitest";
import { layerData } from "#components/data/recovery/layer-data";
import { siteVolumes, undeclaredClaims, volumeNamed } from "#components/data/volumes/model";
import { siteOf } from "#test/commands/host/site";

const image = "a:1";
const releases = {
  wiki: {
    programs: {
      app: {
        image,
        host: "nuc",
        volumes: { "/files": "1Gi", "/cache": "1Gi", "/scans": { path: "/srv/scans" } },
      },
      db: {
        image,
        host: "nas",
        volumes: { "/db": { size: "2Gi", disk: "/mnt/big" }, "/scans": { path: "/srv/scans" } },
      },
    },
  },
  reader: {
    image,
    host: "nas",
    volumes: { "/2026": { path: "/srv/scans/2026" }, "/home": { path: "/home/me/books" } },
  },
};
const site = siteOf(
  ["nuc", "nas"],
  `releases: ${JSON.stringify(releases)}`,
  "nas:/srv/backups",
  "  releases: { wiki: { volumes: { app-files: live, app-cache: none, /srv/scans: stopped } } }\n",
);

test("each volume has its owner, its folder and its way into a backup", () =>
  expect(
    siteVolumes(site).map(
      ({ release, host, folder, coverage }) => `${release.name} ${host.name}:${folder} ${coverage}`,
    ),
  ).toEqual([
    "wiki nuc:/srv/croft-local/wiki/app-cache/data none",
    "wiki nuc:/srv/croft-local/wiki/app-files/data live",
    "wiki nuc:/srv/scans uncovered",
    "wiki nas:/mnt/big/croft-volumes/wiki/db-db/data paused",
    "wiki nas:/srv/scans stopped",
    "reader nas:/srv/scans/2026 paused",
    "reader nas:/home/me/books paused",
  ]));

test("of a path on two nodes, a backup means that of the last container", () =>
  expect(volumeNamed(site, { name: "wiki" }, "/srv/scans")!.location).toBe("nas"));

test("a claim with files is undeclared unless the inventory has it at that location", () => {
  const [files, empty] = [
    { content: "files", restored: false },
    { content: "empty", restored: false },
  ] as const;
  const onNuc = {
    "wiki/app-files": files,
    "wiki/db-db": files,
    "gone/data": files,
    "gone/cache": empty,
  };
  const found = undeclaredClaims(site, new Map([["nuc", new Map(Object.entries(onNuc))]]));
  expect(found.map(({ folder }) => folder)).toEqual([
    "/srv/croft-local/wiki/db-db/data",
    "/srv/croft-local/gone/data/data",
  ]);
});

test("the layers have data of their own", () => {
  const monitored = siteOf(["nuc,control-plane,worker,monitoring"], "", "nuc:/mnt/usb/backups");
  expect(layerData(monitored).map(({ layer, folder }) => `${layer} ${folder}`)).toEqual([
    "backups /mnt/usb/backups",
    "monitoring /var/lib/prometheus",
  ]);
});
