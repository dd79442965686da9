import { expect, test } from "vitest";
import { sharersOf } from "#components/data/volumes/sharers";
import { planContainers } from "#components/releases/containers/containers";
import { nodes, smallSite } from "#test/support/site";

const release = (name: string, host: string, path: string, readOnly = false) => ({
  name,
  namespace: name,
  values: {},
  pages: [],
  programs: planContainers({
    [name]: { image: "x.invalid/app:1", host, volumes: { "/data": { path, readOnly } } },
  }),
});

const site = smallSite({
  hosts: nodes("node1", "node2"),
  nfs: { host: "node1", directory: "/exported", mountPoint: "/mnt/shared" },
  releases: [
    release("library", "node1", "/srv/media"),
    release("same", "node1", "/srv/media"),
    release("inner", "node1", "/srv/media/films"),
    release("outer", "node1", "/srv"),
    release("beside", "node1", "/srv/media-old"),
    release("reader", "node1", "/srv/media", true),
    release("elsewhere", "node2", "/srv/media"),
    release("scanner", "node2", "/mnt/shared/scans"),
  ],
});

test.each([
  ["/srv/media", ["same", "inner", "outer"]],
  ["/srv/media/books/index.db", ["same", "outer"]],
  ["/mnt/shared/scans", ["scanner"]],
  ["library-data", []],
])("%s on node1 can also be written by %j", (path, names) => {
  const sharers = sharersOf(site, { name: "library" }, [{ path, host: site.hosts[0]! }]);
  expect(sharers.map((sharer) => sharer.release.name)).toEqual(names);
});

test("a sharer has only the parts that it can write to", () => {
  const parts = ["library-data", "/srv/media"].map((path) => ({ path, host: site.hosts[0]! }));
  expect(sharersOf(site, { name: "library" }, parts)[0]!.parts).toEqual([parts[1]]);
});
