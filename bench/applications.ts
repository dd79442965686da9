import { readFileSync, writeFileSync } from "node:fs";
import { counter, pageOf, withReleases } from "../test/lab/support/images";
import { LabSite } from "../test/lab/support/site";
import { machine, say, spread, writePart } from "./page";

const inventory = "stacks/lab.yaml";
const names = ["bench1", "bench2", "bench3"];

/** `npm run bench -- applications`: from an edited inventory to the web app of a new image release. The lab must be up. */
export async function applications(): Promise<void> {
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  const releases: Record<string, object> = {};
  const times: Record<"page" | "up", number[]> = { page: [], up: [] };
  // Removing a release keeps its data, so an earlier measurement may have left some.
  await site.on("node1", "rm -rf /srv/home/volumes/bench[0-9]");
  try {
    writeFileSync(inventory, withReleases(before, releases));
    await site.up();
    for (const name of names) {
      releases[name] = { ...counter, page: { name, port: 8080 } };
      writeFileSync(inventory, withReleases(before, releases));
      const since = performance.now();
      const seconds = () => (performance.now() - since) / 1000;
      // Both must have finished before the inventory is restored.
      const [up, page] = [site.up().then(seconds), pageOf(site, name).then(seconds)];
      await Promise.allSettled([up, page]);
      times.up.push(await up);
      times.page.push(await page);
      say(`${name}: its web app responded after ${(await page).toFixed(1)} s`);
    }
    await writePart(
      "Applications",
      `Measured by \`npm run bench -- applications\` on ${machine()}.

A site with a \`web\` section gets a new release from an image, with a volume and a \`page\`, ${names.length} times. The image is small
and comes from the lab's mirror; at home, add the time of its download. Its URL is polled once a second.

| from the edited inventory | median (range) |
| --- | --- |
| to the web app's first response over HTTPS | ${spread(times.page)} s |
| to the end of \`pulumi up --skip-preview\` | ${spread(times.up)} s |
`,
    );
  } finally {
    writeFileSync(inventory, before);
    await site.up();
  }
}
