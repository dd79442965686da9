import { expect, test } from "vitest";
import { nestedPathWarnings, writablePathsOn } from "#components/data/volumes/writable";
import { siteWith } from "../../releases/charts/rendered-site";
import { smallSite } from "#test/inventory/support/small-site";

test.each([
  ["path: /srv/media", "path: /srv/media/new", 1],
  ["path: /srv/media", "path: /srv/media/new, readOnly: true", 1],
  ["path: /srv/media, readOnly: true", "path: /srv/media/new", 0],
  ["path: /srv/media", "path: /srv/media", 0],
  ["path: /srv/media", "path: /srv/media-new", 0],
])("{ %s } beside { %s } gets %i warnings", (outer, inner, count) => {
  const site = smallSite(`releases:
  outer: { image: "a:1", host: nas, volumes: { /data: { ${outer} } } }
  inner: { image: "a:1", host: nas, volumes: { /data: { ${inner} } } }`);
  expect(nestedPathWarnings(site).map((text) => text.split(". ")[0])).toEqual(
    Array(count).fill(
      "releases.inner: its path /srv/media/new is inside /srv/media, which outer can write to",
    ),
  );
});

test("the host paths that a chart can write to count as writable", () => {
  const spec = {
    containers: [{ volumeMounts: [{ name: "a" }, { name: "b", readOnly: true }] }],
    volumes: ["a", "b"].map((name) => ({ name, hostPath: { path: `/srv/${name}/` } })),
  };
  const site = siteWith([{ apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec }]);
  expect(
    writablePathsOn(
      site,
      site.hosts.find(({ roles }) => roles.includes("worker"))!,
    ),
  ).toEqual(["/srv/a"]);
});
