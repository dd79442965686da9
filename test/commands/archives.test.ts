import { expect, test } from "vitest";
import { describeArchive } from "../../commands/archives";
import type { SiteContext } from "../../commands/site";
import { planBackups } from "../../components/backups/plan";
import { FakeSession } from "../components/kubernetes/fake-session";
import { siteOf, stackDocument } from "../support/stacks";

const site = siteOf({ ...stackDocument("lab"), backups: { to: "gate:/srv/backups" } });
const plan = planBackups(site).find(({ host }) => host.name === "node1")!;
const warning =
  "Croft 0.1.0 has made it, so it may be corrupt if it has a database that ran on node1.";

test.each([
  ["release@wiki@2026-12-20T02.00.00Z", "", [warning]],
  ["release@wiki@2026-12-20T02.00.00Z", "version db mariadb:11.8", []],
  ["node1-2026-12-20T02:00:00", "", []],
])(
  "on a site with Ceph, the backup %s with the comment %j has the warnings %j",
  async (name, comment, warnings) => {
    const stdout = JSON.stringify({
      archives: [{ comment, stats: { nfiles: 1, original_size: 1024 } }],
    });
    const context = {
      site,
      session: new FakeSession({ node1: { stdout } }),
    } as unknown as SiteContext;
    const [, ...rest] = await describeArchive(plan, { name, time: "" }, context);
    expect(rest).toEqual(warnings);
  },
);
