import { expect, test } from "vitest";
import type { SiteContext } from "#commands/site";
import { planBackups } from "#components/data/backups/plan";
import { inspectArchive, stalePathWarnings } from "#components/data/recovery/archives";
import { FakeSession } from "../../kubernetes/fake-session";
import { siteOf, stackDocument } from "#test/support/stacks";

const site = siteOf({ ...stackDocument("lab"), backups: { to: "gate:/srv/backups" } });
const plan = planBackups(site).find(({ host }) => host.name === "node1")!;
const warning =
  "Croft 0.1.0 has made it, so it may be corrupt if it has a database that ran on node1.";
const stale: unknown = expect.stringMatching(/may have stale data.*"From 0.2.0 or older"/);

test.each([
  ["release@wiki@2026-12-20T02.00.00Z", "", [warning]],
  ["release@wiki@2026-12-20T02.00.00Z", "version db mariadb:11.8", [stale]],
  ["release@wiki@2026-12-20T02.00.00Z", "\nversion db mariadb:11.8\ncache-version 1", [stale]],
  ["release@wiki@2026-12-20T02.00.00Z", "\nversion db mariadb:11.8\ncache-version 2", []],
  ["node1-2026-12-20T02:00:00", "", []],
])(
  "on a site with Ceph, the backup %s with the comment %j has the warnings %j",
  async (name, comment, warnings) => {
    const context = {
      site,
      session: new FakeSession({ node1: { stdout: comment } }),
    } as unknown as SiteContext;
    const [, ...rest] = (await inspectArchive({ name, time: "", by: plan }, context)).description;
    expect(rest).toEqual(warnings);
  },
);

test.each([
  ["/srv/home/notes", "", [stale]],
  ["/srv", "1", [stale]],
  ["/srv/home/notes", "2", []],
  ["/etc", "", []],
])(
  "%s in a host's backup with the cache version %j has the warnings %j",
  async (path, stdout, warnings) => {
    const context = {
      site,
      session: new FakeSession({ node1: { stdout } }),
    } as unknown as SiteContext;
    expect(
      await stalePathWarnings(plan, { name: "node1-1", time: "", by: plan }, path, context),
    ).toEqual(warnings);
  },
);
