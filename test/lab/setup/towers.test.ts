/**
 * The example `towers` with plain `pulumi`, and one disk in each tower. Not proved here, without
 * the internet: Jellyfin.
 */
import { afterAll, expect, test } from "vitest";
import { ExampleSite } from "../support/example-site";

const example = new ExampleSite("towers", {
  "hosts.i7.disks": ["/dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1A001"],
  "hosts.a8.disks": ["/dev/disk/by-id/ata-ST4000VN008-2DR166_ZDH1B001"],
});
afterAll(() => example.remove());

test("it comes up, and its preview is empty", { timeout: 3_600_000 }, async () => {
  expect(await example.raise()).toContain("backups.copyTo");
  expect(await example.site.on("workstation", "kubectl get nodes -o name")).toBe(
    "node/a8\nnode/edge\nnode/i7\n",
  );
  await example.croft("backup", "state");
  await example.expectEmptyPreview();
});
