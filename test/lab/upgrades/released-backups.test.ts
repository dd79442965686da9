/**
 * Croft 0.5.0 backs up a database and a `path`. This version takes the site over, and restores
 * both.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { bookOn } from "../support/book";
import { shellRelease } from "../support/data-site";
import { inventoryOf, kubernetes } from "../support/own-site";
import { takeOver } from "../support/released";
import { releasedProject, releasedSite } from "../support/released-project";
import { LabSite } from "../support/site";
import { oldImage, versionedBook } from "../support/versioned-book";

const stack = "earlier";
let project: string;
let site: LabSite;
const { must, rows } = bookOn(() => site, stack);

beforeAll(async () => {
  const withPath = (path: string) => ({ ...shellRelease(":"), volumes: { "/data": { path } } });
  const sections = {
    kubernetes,
    backups: {
      ...{ to: "one:/srv/backups", folders: ["/etc/ssh"] },
      releases: { papers: { volumes: { "/srv/papers": "stopped" } } },
    },
    releases: {
      book: versionedBook(oldImage),
      papers: withPath("/srv/papers"),
      vault: withPath("/srv/vault"),
    },
  };
  LabSite.declare(stack, inventoryOf(stack, { one: ["control-plane", "worker"] }, sections));
  project = releasedProject("a988eb91", stack);
  site = await releasedSite(project, stack);
  await site.up();
  await rows("before the backup");
  await site.on("one", "echo first | tee /srv/papers/file /srv/vault/file");
  for (const release of ["book", "papers"]) await must("backup", "--release", release);
  await rows("after the backup");
}, 2_400_000);
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

test("its backups restore", async () => {
  await takeOver(site, project);
  await site.on("one", "echo second >/srv/papers/file");
  await must("restore", "--release", "book", "--yes");
  await must("restore", "--release", "papers", "/srv/papers", "--yes");
  expect(await rows()).toEqual(["before the backup"]);
  expect(await site.on("one", "cat /srv/papers/file")).toBe("first\n");
  expect(await site.preview()).toEqual([]);
});

test("a path that it left out is in the next backup", async () => {
  await must("backup", "--release", "vault");
  await site.on("one", "echo second >/srv/vault/file");
  await must("restore", "--release", "vault", "/srv/vault", "--yes");
  expect(await site.on("one", "cat /srv/vault/file")).toBe("first\n");
});
