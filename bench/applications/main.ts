import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { counter, pageOf, withReleases } from "../../test/lab/support/images";
import { eventually, LabSite } from "../../test/lab/support/site";
import { column, type Figure, printFigures, say } from "../figures";
import { layFloor, quietPreview } from "../floor/main";
import { commitCount, measureCommits } from "./commits";
import { applyPlainly, manifestsOf, removeLeftovers } from "./plain";
import type { Cost } from "../timed";

const inventory = "stacks/lab.yaml";
const rounds = 3;

/** Seconds from an edited inventory to the web app's response, and to the end of the run. */
type Change = Record<"page" | "up", number>;

const figuresOf = (changes: readonly Change[]): Figure[] => [
  ["from an edit to the response", column(changes, "page")],
  ["from an edit to the end of the run", column(changes, "up")],
];

/** Writes the lab's inventory with a `web` section and these releases. */
type Declare = (releases: object) => void;

/**
 * `npm run bench -- applications [COUNT]`: one new application, then many, and the commits of a
 * database. The lab must be up.
 */
export async function applications(count = "30"): Promise<void> {
  if (!/^[1-9]\d?$/.test(count))
    throw new Error(`${count} is not a number of releases from 1 to 99`);
  const site = await LabSite.open();
  const before = readFileSync(inventory, "utf8");
  const declare: Declare = (releases) => writeFileSync(inventory, withReleases(before, releases));
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  try {
    await clear(site, declare);
    printFigures("A new release, in seconds", figuresOf(await addOneByOne(site, declare)));
    await clear(site, declare);
    printFigures(
      `${count} releases, in seconds`,
      await measureMany(site, declare, Number(count), folder),
    );
    await clear(site, declare);
    const { local, shared, disk } = await measureCommits(site, declare);
    printFigures(`${commitCount} commits of MariaDB, in seconds, against a plain folder`, [
      ["local volume", local, disk],
      ["shared volume", shared, disk],
    ]);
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
): Promise<Figure[]> {
  const names = namesOf(count);
  declare(releasesOf(names));
  const up = await secondsOf(() => site.up());
  say(`up of ${count} releases: ${up.toFixed(0)} s`);
  const manifests = await manifestsOf(site, names);

  await site.quiet(300);
  const resources = (await site.resources()).length;
  const floor = await layFloor(folder, resources);
  const previews: Cost[] = [];
  const engine: Cost[] = [];
  for (let round = 0; round < rounds; round++) {
    previews.push(await quietPreview(site, folder));
    engine.push((await floor.quietPreview()).cost);
  }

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
  return [
    ["the installation, against kubectl apply", up, apply],
    [
      `a preview of ${resources} resources, against the engine alone`,
      column(previews, "wall"),
      column(engine, "wall"),
    ],
    ["its CPU time", column(previews, "cpu"), column(engine, "cpu")],
    ...figuresOf(edits),
  ];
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
