/** The fields that `croft init` writes for a complete site, and `trustSiteCa`. */
import { describe, expect, test } from "vitest";
import { planDns } from "../../components/addons/dns/plan";
import { uncoveredWarnings } from "../../components/data/recovery/coverage";
import { localVolumes } from "../../components/data/volumes/local";
import { planWeb } from "../../components/addons/web/plan";
import { renderStartPage } from "../../components/addons/web/render-start-page";
import { renderStartServer } from "../../components/addons/web/start-page";
import { remarksOn, smallSite } from "../inventory/support/small-site";

const nfs = "nfs: { host: nuc, directory: /srv/share, mountPoint: /srv/home }\n";
const app = 'image: "a:1", volumes: { /d: 1Gi }';

describe("volumes.defaultHost", () => {
  const named = 'image: "a:1", volumes: { /d: { size: 1Gi, name: both } }';
  const sections = (fields: string, host = "nuc") =>
    `volumes: { defaultHost: ${host} }\nreleases: { a: { ${fields} } }`;

  test.each([
    [app, ["a/a-d on nuc"]],
    [`${app}, host: nas`, ["a/a-d on nas"]],
    [`programs: { a: { ${named} }, b: { ${named}, host: nas } }`, ["a/both on nas"]],
    [`programs: { a: { image: "a:1" }, b: { ${app}, runBefore: a } }`, ["a/b-d on nuc"]],
    ['image: "a:1", volumes: { /d: { size: 1Gi, local: false } }', []],
  ])("%s", (fields, places) =>
    expect(
      localVolumes(smallSite(nfs + sections(fields))).map(
        ({ claim, host }) => `${claim} on ${host}`,
      ),
    ).toEqual(places),
  );

  test("needs no shared filesystem, and keeps the other containers beside the volume", () => {
    const { programs } = smallSite(sections(`programs: { a: { image: "a:1" }, b: { ${app} } }`))
      .releases[0]!;
    expect(programs!.map(({ host }) => host)).toEqual(["nuc", "nuc"]);
  });

  test.each([
    [app, "nux", "volumes.defaultHost: nux is not a host with the role worker; did you mean nuc?"],
    [
      app.replace("1Gi", "1Gi, /e: 1g"),
      "nuc",
      "releases.a.volumes./e: 1g is not a size; write 1Gi",
    ],
  ])("%s on %s is one fault", (fields, host, fault) =>
    expect(remarksOn(sections(fields, host))).toEqual([fault]),
  );
});

describe("backups", () => {
  const siteWith = (fields: string) =>
    smallSite(`${nfs}${fields && `backups: { to: "nas:/srv/backups", ${fields} }`}
releases:
  wiki: { ${app} }
  db: { ${app} }
  cache: { ${app}, allow: [no-backup] }
  films: { image: "a:1", volumes: { /f: { path: /srv/home/films } } }
  chart: { chart: charts/visits }`);
  const uncovered = (fields: string) =>
    uncoveredWarnings(siteWith(fields)).map((text) => /covers (.*?)\. /.exec(text)![1]);

  test("they cover all releases that may have a volume, and keep what is listed", () =>
    expect(siteWith("releases: { db: { before: { db: sync } } }").backups!.releases).toEqual([
      { name: "chart", before: {}, mayBeStateless: true },
      { name: "db", before: { db: "sync" } },
      { name: "films", before: {} },
      { name: "wiki", before: {} },
    ]));

  test.each([
    ["", ["wiki/wiki-d", "db/db-d", "/srv/share/films"]],
    ["releases: { db: {} }", []],
  ])("with the section %j, `check` names %j", (fields, names) =>
    expect(uncovered(fields)).toEqual(names),
  );
});

describe("the start page", () => {
  const site = smallSite(`dns: {}
web: { domain: home.internal, certificates: own, startPage: true, pages: { printer: "http://192.168.1.9" } }
releases: { wiki: { image: "a:1", page: { name: wiki, path: /docs, port: 80 } } }`);

  test("links to every web app, and to a certificate only if there is one", () =>
    expect(renderStartPage(site, undefined).match(/(?<=<a .*href=")[^"]+/g)).toEqual([
      "https://printer.home.internal/",
      "https://wiki.home.internal/docs",
    ]));

  test("has a DNS record, and is private even if web apps are public", () => {
    expect(planDns(site)!.records.map(({ name }) => name)).toContain("home.internal");
    expect(Object.values(renderStartServer(site, "", {}).ingress.metadata.annotations!)).toContain(
      "home@file,uncached@file",
    );
    const alone = smallSite("web: { domain: home.internal, certificates: own, startPage: true }");
    expect(planWeb(alone)!.outside!.home).toContain("192.168.0.0/16");
  });
});

test("a wildcard certificate has no CA to trust", () =>
  expect(
    remarksOn(`web: { domain: example.org, certificates: letsencrypt, dnsProvider: cloudflare, startPage: true }
releases: { a: { image: "a:1", trustSiteCa: true } }`).map((line) => line.split(":")[0]),
  ).toEqual(["releases.a.trustSiteCa"]));
