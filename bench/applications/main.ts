import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { counter, pageOf, withReleases } from "../../test/lab/support/images";
import { eventually, LabSite } from "../../test/lab/support/site";
import { machine, reportFigures, say } from "../figures";
import { layFloor, quietPreview } from "../floor/main";
import { measureCommits } from "./commits";
import { applyPlainly, manifestsOf, removeLeftovers } from "./plain";
import { type Change, type Many, renderMany, renderOne } from "./report";

const inventory = "stacks/lab.yaml";
const rounds = 3;

/** Writes the lab's inventory with a `web` section and these releases. */
type Declare = (releases: object) => void;

/** `npm run bench -- applications [COUNT]`: one new application, then many, and the commits of a database. The lab must be up. */
export async function applications(count = "30"): Promise<void> {
  if (!/^[1-9]\d?$/.test(count))
    throw new Error(`${count} is not a number of releases from 1 to 99`);
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  const declare: Declare = (releases) => writeFileSync(inventory, withReleases(before, releases));
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  try {
    await clear(site, declare);
    reportFigures("Applications", renderOne(machine(), await addOneByOne(site, declare)));
    await clear(site, declare);
    const many = await measureMany(site, declare, Number(count), folder);
    await clear(site, declare);
    const commits = await measureCommits(site, declare);
    reportFigures("Many applications", renderMany(machine(), many, commits));
  } finally {
    rmSync(folder, { recursive: true });
    writeFileSync(inventory, before);
    await site.up();
    await removeLeftovers(site);
  }
}

async function clear(site: LabSite, declare: Declare): Promise<void> {
  declare({});
  await site.up();
  await removeLeftovers(site);
}

const namesOf = (count: number) => Array.from({ length: count }, (_, index) => `bench${index + 1}`);

/** @param greeting of the first one */
function releasesOf(names: readonly string[], greeting = "hello"): object {
  return Object.fromEntries(
    names.map((name, index) => {
      const environment = { ...counter.environment, GREETING: index === 0 ? greeting : "hello" };
      return [name, { ...counter, environment, page: { name, port: 8080 } }];
    }),
  );
}

async function addOneByOne(site: LabSite, declare: Declare): Promise<Change[]> {
  const changes: Change[] = [];
  for (let count = 1; count <= rounds; count++) {
    declare(releasesOf(namesOf(count)));
    changes.push(await change(site, `bench${count}`, "hello"));
  }
  return changes;
}

async function measureMany(
  site: LabSite,
  declare: Declare,
  count: number,
  folder: string,
): Promise<Many> {
  const names = namesOf(count);
  declare(releasesOf(names));
  const up = await secondsOf(() => site.up());
  say(`up of ${count} releases: ${up.toFixed(0)} s`);
  const manifests = await manifestsOf(site, names);

  await site.quiet(300);
  const resources = (await site.resources()).length;
  const floor = await layFloor(folder, resources);
  const previews: Many["previews"][number][] = [];
  for (let round = 0; round < rounds; round++)
    previews.push({
      croft: await quietPreview(site, folder),
      floor: (await floor.quietPreview()).cost,
    });

  const edits: Change[] = [];
  for (let round = 1; round <= rounds; round++) {
    declare(releasesOf(names, `edit-${round}`));
    edits.push(await change(site, names[0]!, `edit-${round}`));
  }

  await clear(site, declare);
  const file = join(folder, "manifests.json");
  writeFileSync(file, manifests);
  const apply = await secondsOf(() => applyPlainly(site, file));
  say(`kubectl apply of the same: ${apply.toFixed(0)} s`);
  return { count, up, apply, resources, previews, edits };
}

/** Applies the inventory, while it waits for a web app to respond with this text. */
async function change(site: LabSite, name: string, text: string): Promise<Change> {
  const responds = async () => (await pageOf(site, name)).includes(text) || undefined;
  const [up, page] = [secondsOf(() => site.up()), secondsOf(() => eventually(text, 600, responds))];
  // Both must have finished before the inventory is restored.
  await Promise.allSettled([up, page]);
  const seconds = { up: await up, page: await page };
  say(`${name} responded with ${text} after ${seconds.page.toFixed(1)} s`);
  return seconds;
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const since = performance.now();
  await work();
  return (performance.now() - since) / 1000;
}
