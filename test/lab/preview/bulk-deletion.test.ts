/**
 * Entire folders, packages, daemons or namespaces are removed at once. The preview shows what is
 * lost, one `up` restores it, the next preview is empty, and every node serves the web app, even
 * after a power cut.
 *
 * CROFT_CASE='a regular expression' runs the cases whose title it matches.
 *
 * Not proved here: that `up` executes the preview's steps, since resources that depend on lost ones
 * fail one by one; and losses without any copy, like the data of all monitors.
 */
import { beforeAll, expect, test } from "vitest";
import { powerCut, served, theWebApp, visitsIn } from "../support/served";
import { LabSite } from "../support/site";
import { blows } from "../support/bulk-deletions";

const wanted = new RegExp(process.env["CROFT_CASE"] ?? "");
/** Gives daemons time to miss what was removed. */
const settling = "sleep 25";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

for (const { title, host, command, shown } of blows.filter(({ title }) => wanted.test(title)))
  test(`shown, and repaired by one up: ${title}`, async () => {
    await site.on(host, command);
    await site.on("workstation", settling);
    const steps = await site.preview();
    expect(steps.map(({ kind, name }) => `${kind} ${name}`)).toEqual(
      expect.arrayContaining([...shown]),
    );
    await site.up();
    await site.quiet(60);
    await served(site);
  });

test("after a power cut of all hosts, the web app keeps counting, and nothing has drifted", async () => {
  const before = visitsIn(await theWebApp(site, 60));
  await powerCut(site);
  expect(visitsIn(await theWebApp(site, 300))).toBe(before + 1);
  await site.quiet(180);
});
