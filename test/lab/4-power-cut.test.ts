/** All hosts lose power at once and get it back. Everything comes back by itself, including the visit count. */
import { beforeAll, expect, test } from "vitest";
import { powerCut, theWebApp } from "./support/served";
import { LabSite } from "./support/site";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

const visits = (page: string): number => Number(/visit <b>(\d+)<\/b>/.exec(page)?.[1]);

test("after a power cut of all hosts, the web app keeps counting, and nothing has drifted", async () => {
  const before = visits(await theWebApp(site, 60));
  await powerCut(site);
  const after = visits(await theWebApp(site, 300));
  expect(after).toBe(before + 1);
  await site.quiet(180);
});
