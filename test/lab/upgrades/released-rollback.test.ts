/**
 * Croft 0.2.0 upgrades a release and leaves it stopped. This version takes the site over, and rolls
 * back to the backup of that upgrade. The test creates a twin of one node, and removes it.
 * upgrades/moving-databases takes over a site with Ceph.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { bookOn } from "../support/book";
import { inventoryOf, kubernetes } from "../support/own-site";
import { takeOver } from "../support/released";
import { copyInventory, releasedProject, releasedSite } from "../support/released-project";
import { LabSite } from "../support/site";
import { newImage, oldImage, versionedBook } from "../support/versioned-book";

const stack = "former";
const long = { timeout: 2_400_000 };

function declare(image: string): void {
  const backups = { to: "one:/srv/backups", folders: ["/etc/ssh"], releases: { book: {} } };
  const sections = { kubernetes, backups, releases: { book: versionedBook(image) } };
  LabSite.declare(stack, inventoryOf(stack, { one: ["control-plane", "worker"] }, sections));
}

let project: string;
let site: LabSite;
const { must, kubectl, rows } = bookOn(() => site, stack);

beforeAll(async () => {
  declare(oldImage);
  project = releasedProject("e2896ccf", stack);
  site = await releasedSite(project, stack);
  await site.up();
  await rows("before the upgrade");
  declare(newImage);
  copyInventory(project, stack);
  await site.up();
  await rows("after the upgrade");
}, long.timeout);
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

test("the site is taken over with its rows", long, async () => {
  await takeOver(site, project);
  expect(await rows()).toEqual(["before the upgrade", "after the upgrade"]);
  expect(await site.preview()).toEqual([]);
});

test(
  "a rollback goes to the backup that 0.2.0 has made, also after a newer one",
  long,
  async () => {
    await must("backup", "--release", "book");
    expect(await must("rollback", "book", "--yes")).toContain("book: rolled back");
    expect(await rows()).toEqual(["before the upgrade"]);
    expect(await kubectl("get deployment db -o jsonpath={..initContainers[-1].image}")).toContain(
      oldImage,
    );
    expect(await site.preview()).toEqual([]);
  },
);
