import { expect, test } from "vitest";
import { outOfSupport } from "../../artifacts/support";
import type { Site } from "../../inventory/site";

const site = {
  kubernetes: { version: "v1.36.8", containerd: "2.3.8" },
  storage: { version: "20.2.5" },
} as Site;

// Broken by: counting the last day itself as over.
test("a version is reported from the day after its last day of support on", () => {
  expect(outOfSupport(site, "2027-06-01")).toEqual([]);
  expect(outOfSupport(site, "2027-06-02")).toEqual([
    "storage.version: 20.2.5 has been out of support since 2027-06-01; follow docs/guides/upgrading.md",
  ]);
});

test("every version that a site states counts, except those of unknown release lines", () => {
  const paths = (of: Partial<Site>) =>
    outOfSupport(of as Site, "2029-01-01").map((text) => text.split(":")[0]);
  expect(paths(site)).toEqual(["kubernetes.version", "kubernetes.containerd", "storage.version"]);
  expect(paths({ ...site, storage: { ...site.storage!, version: "99.2.0" } })).toHaveLength(2);
  expect(paths({})).toEqual([]);
});
