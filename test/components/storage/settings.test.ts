/**
 * What somebody has set on a cluster by hand: flags of its OSD map, and options of single daemons.
 */
import { expect, test } from "vitest";
import { flagCommands, maintenanceFlags } from "#components/storage/kinds/ceph-cluster/settings";
import { ownTargets } from "#components/storage/kinds/ceph-host/kind";
import { after, documents, facts, tampered } from "./golden-cluster";

test("of the OSD map's flags, only those for maintenance are removed", () => {
  expect(maintenanceFlags(facts.flags)).toEqual([]);
  const flags = maintenanceFlags([...facts.flags, "noout", "pauserd", "pausewr"]);
  expect(flags).toEqual(["noout", "pauserd", "pausewr"]);
  expect(flagCommands(flags).map(({ command }) => command)).toEqual([
    { prefix: "osd unset", key: "noout" },
    { prefix: "osd unset", key: "pause" },
  ]);
});

test("maintenance flags of one host, device class or OSD are removed too", () => {
  const seen = after({ osdDump: { ...documents.osdDump, ...tampered.osdDump } });
  const flags = maintenanceFlags(seen.flags);
  expect(flags).toEqual(["nodown hdd", "noin osd.0", "noout node3"]);
  expect(flagCommands(flags).map(({ command }) => command)).toEqual([
    { prefix: "osd unset-group", flags: "nodown", who: ["hdd"] },
    { prefix: "osd unset-group", flags: "noin", who: ["osd.0"] },
    { prefix: "osd unset-group", flags: "noout", who: ["node3"] },
  ]);
});

// Broken by: overlooking an OSD's own target, which overrides its host's.
test("an OSD's own memory target is reported for its host", () => {
  const config = { "osd.1/osd_memory_target": "5", "osd/host:node2/osd_memory_target": "7" };
  expect(ownTargets({ ...facts, config }, "node2")).toEqual({ "osd.1": 5 });
  expect(ownTargets({ ...facts, config }, "node3")).toEqual({});
  // Wherever the OSD is in the map: tampered.json has node3's OSD under node1.
  const { osds } = after({
    osdTree: tampered.osdTree,
    osdMetadata: [{ id: 0, hostname: "node3" }],
  });
  expect(ownTargets({ osds, config: { "osd.0/osd_memory_target": "5" } }, "node3")).toEqual({
    "osd.0": 5,
  });
});
