import { applicationRecipes } from "../lab/mirror/images/applications/recipes";
import { bulk, database, feeds, FeedsSite } from "../test/lab/support/feeds";
import { declareInitSite } from "../test/lab/support/init-site";
import { LabSite } from "../test/lab/support/site";
import { printFigures, say } from "./figures";

const stack = "bench-postgres";

/**
 * `npm run bench -- postgres`: the downtime of a major upgrade, compared with a dump by hand and a
 * restart.
 */
export async function postgres(): Promise<void> {
  try {
    say("creating a site with Miniflux and 1 GB of data");
    const site = await FeedsSite.raise(stack);
    await site.sql(bulk);
    const spare = {
      ...database,
      image: applicationRecipes.newerPgvector.image,
      secrets: feeds.secrets,
      volumes: { "/var/lib/postgresql": "10Gi" },
    };
    declareInitSite(stack, { edits: { releases: { feeds, spare } } });
    await site.up();
    await site.sql("vacuum; checkpoint;");

    say("by hand, into a server that is running already");
    const begun = Date.now();
    await site.onNode(
      "k exec deployment/db -- pg_dumpall -U miniflux | k -n spare exec -i deployment/spare -- psql -qU miniflux postgres",
    );
    const dump = (Date.now() - begun) / 1000;
    const count = "checkpoint; select count(*) from articles";
    if ((await site.sql(count, "spare")) !== (await site.sql(count)))
      throw new Error("the dump is incomplete");
    await site.sql("drop table articles", "spare");
    const restart = await site.downtime(() => site.croft("restart feeds"));

    say("with Croft");
    await site.croft("update feeds/db --to pg18");
    const croft = await site.downtime(() => site.up());
    printFigures("PostgreSQL 17 to 18, in seconds", [
      ["a dump by hand", dump],
      ["a restart", restart],
      ["Croft's downtime, against their sum", croft, dump + restart],
    ]);
  } finally {
    await LabSite.remove(stack);
  }
}
