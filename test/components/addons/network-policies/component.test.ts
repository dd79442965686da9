/** Which resources the option adds, and in which order. */
import { expect, test } from "vitest";
import { lockFaults } from "#components/site/prerequisites";
import { difference } from "#test/support/graph";
import { catalogue } from "#artifacts/catalogue";
import { isUsedBy } from "#artifacts/stated";
import { everyArtifact } from "#test/support/artifacts";
import { recordingOf, siteOf } from "#test/support/stacks";
import { image, inventory } from "./inventory";

const releases = { db: { image }, shop: { chart: "charts/visits" } };
const on = inventory(releases);
const off = inventory(releases, { networkPolicies: false });

const addon = "croft:kubernetes:Addon";
const enforcement = "croft:network-policies:Enforcement policies-solo";

test("the option adds its own resources, and changes only the nodes' watchdog", async () => {
  const [before, after] = [await recordingOf(off), await recordingOf(on)];
  expect(after.names.filter((name) => !before.names.includes(name))).toEqual([
    "croft:host:Service policies-solo",
    `${addon} policies`,
    `${addon} policies-db`,
    `${addon} policies-shop`,
    "croft:network-policies:Connections policies",
    enforcement,
    "croft:network-policies:NetworkPolicies policies",
  ]);
  const { changed } = difference(before.resources, after.resources);
  expect(Object.keys(changed)).toEqual(["croft:host:Service solo.firewall"]);
});

test("releases wait for their policies, and the enforcer is deleted before the unit that removes its table", async () => {
  const recording = await recordingOf(on);
  expect(recording.lookUp("croft:releases:ReleaseObjects", "releases-db").dependsOn).toEqual(
    expect.arrayContaining([`${addon} policies-db`, enforcement]),
  );
  const enforcer = recording.lookUp(addon, "policies");
  expect(enforcer.dependsOn).toEqual(["croft:host:Service policies-solo"]);
  expect(JSON.stringify(enforcer.inputs)).toMatch(/policies:v0\.8\.0@sha256:[0-9a-f]{64}/);
  expect(recording.lookUp(addon, "policies-db").inputs["order"]).toEqual([
    "NetworkPolicy db/croft-db",
  ]);
});

test.each([
  ["with", on, ["kube-network-policies/0.8.0/amd64"]],
  ["without", off, []],
])("a site %s the option, and the hash and the lab's build of the image", (_, document, needed) => {
  const site = siteOf(document);
  const all = everyArtifact(site);
  const lock = all.lock.filter(({ name }) => name !== "kube-network-policies");
  expect(lockFaults(site, { ...all, lock }).map(({ path }) => path)).toEqual(
    needed.map((key) => expect.stringContaining(key)),
  );
  const row = catalogue().find(({ name }) => name === "kube-network-policies")!;
  expect(isUsedBy(site, row)).toBe(needed.length > 0);
});
