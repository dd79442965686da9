import { expect, test } from "vitest";
import { sharedWriterWarnings } from "#components/releases/data/shared-writers";
import { siteOf, stackDocument } from "../../support/stacks";

const lab = stackDocument("lab");
const claim = { size: "1Gi", name: "data" };
const claimed = "/srv/home/volumes/a/data/data";
const media = { path: "/srv/home/media" };

const container = (volume: object, more = {}) => ({
  image: "x.invalid/app:1",
  volumes: { "/data": { ...volume } },
  ...more,
});
const pair = (x: object, z: object) => ({ a: { programs: { x, z } } });
const sharing = (x = {}, z = {}) => pair(container(claim, x), container(claim, z));

/** The pods and the folder of each warning. */
const warned = (releases: object, more = {}) =>
  sharedWriterWarnings(siteOf({ ...lab, releases, ...more })).map((text) =>
    text.replace(/^the pods of (.*) can write to (\S+) .*/, "$1: $2"),
  );

test.each([
  ["two pods with one claim", sharing(), `a/x, a/z: ${claimed}`],
  ["pods on two hosts", sharing({ host: "node1" }, { host: "node2" }), `a/x, a/z: ${claimed}`],
  ["replicas", { a: container(claim, { replicas: 2 }) }, `a/a: ${claimed}`],
  [
    "releases with nested paths",
    { a: container(media), b: container({ path: "/srv/home/media/films" }) },
    "a/a, b/b: /srv/home/media/films",
  ],
])("there is one warning for %s", (_, releases, expected) =>
  expect(warned(releases)).toEqual([expected]),
);

test.each([
  ["one pod that may move", { a: container(claim) }],
  ["pods on the same host", sharing({ host: "node1" }, { host: "node1" })],
  ["replicas on one host", { a: container(claim, { replicas: 2, host: "node1" }) }],
  ["containers of one pod", sharing({}, { network: "x" })],
  ["a job beside its application", sharing({}, { schedule: "0 3 * * *" })],
  ["a stopped pod", sharing({}, { replicas: 0 })],
  ["a reader", pair(container(media), container({ ...media, readOnly: true }))],
  ["different paths", pair(container(media), container({ path: "/srv/home/media2" }))],
  [
    "the hosts' own disks",
    pair(
      container({ path: "/mnt/a" }, { host: "node1" }),
      container({ path: "/mnt/a" }, { host: "node2" }),
    ),
  ],
])("there is no warning for %s", (_, releases) => expect(warned(releases)).toEqual([]));

test("there is no warning for hosts with the kernel's driver", () => {
  const node = { architecture: "arm64", roles: ["control-plane", "worker", "storage"] };
  expect(warned(sharing(), { classes: { ...(lab["classes"] as object), node } })).toEqual([]);
});
