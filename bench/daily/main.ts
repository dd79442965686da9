import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type * as InitFiles from "../../commands/init/files";
import { switchToTypeScript } from "../../commands/init/typescript";
import { ensureKubernetesPlugin } from "../../lab/plugins/original";
import { releasedProject, releasedSite } from "../../test/lab/support/released-project";
import { LabSite } from "../../test/lab/support/site";
import { type Figure, printFigures, say } from "../figures";
import { type Feature, features, type Way } from "./features";
import { type Floors, layFloors } from "./floors";
import { addChart, type Declaration, declare, declareImages, ownersProject, stack } from "./site";

const lastRelease = "a988eb91";
const sizes = [2, 20] as const;
const RUNS = 3;

/** A folder from which the site is run. */
interface Project {
  readonly folder: string;
  readonly site: LabSite;
  /** The file of the command `croft`. */
  readonly croft: string;
}

/** Of each run. The floor is timed right after it, since the speed of a shared machine varies. */
interface Times {
  readonly seconds: number[];
  readonly floor: number[];
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const since = performance.now();
  await work();
  return (performance.now() - since) / 1000;
}

/** Runs commands on one site, from whichever project. */
class Owner {
  private declaration: Declaration = {
    releases: sizes[0],
    chartGreeting: "hello",
    greeting: "hello",
    isUpgraded: false,
  };

  /** Whichever version runs it, the inventory is the one that the last release has written. */
  constructor(private readonly filesOf: typeof InitFiles.siteFiles) {}

  edit(changes: Partial<Declaration>): void {
    this.declaration = { ...this.declaration, ...changes };
    declare(this.declaration, this.filesOf);
  }

  async run({ folder, site, croft }: Project, way: Way, command: readonly string[]) {
    cpSync(`stacks/${stack}.yaml`, join(folder, `stacks/${stack}.yaml`));
    const [program, ...args] = way === "croft" ? ["node", croft, ...command] : command;
    const { code, stdout, stderr } = await site.run(program!, args, 1800);
    // A waiting update of a host changes the exit code of `status`.
    const isHealthy = command[0] === "status" && /^cluster +ok /m.test(stdout);
    if (code !== 0 && !isHealthy)
      throw new Error(`${command.join(" ")}: exit ${code}\n${stdout}${stderr}`);
  }

  async time(project: Project, feature: Feature, floors: Floors): Promise<Times> {
    const { name, way, command, edit, afterUpgrade, isSlow } = feature;
    const { seconds, floor }: Times = { seconds: [], floor: [] };
    while (seconds.length < (isSlow ? 1 : RUNS)) {
      if (edit) this.edit(edit(`edit-${Date.now()}`));
      if (afterUpgrade) {
        this.edit({ isUpgraded: true });
        await this.run(project, "croft", ["up", "counter1", "--yes"]);
      }
      seconds.push(await secondsOf(() => this.run(project, way, command)));
      floor.push(
        await secondsOf(async () => {
          for (const part of feature.floors) await floors[part]();
        }),
      );
      this.edit({ isUpgraded: false });
    }
    say(`${name} (${way}): ${seconds.map((time) => time.toFixed(1)).join(", ")} s`);
    return { seconds, floor };
  }
}

/**
 * `npm run bench -- daily`: each daily feature beside its floor, with Pulumi's own Kubernetes
 * plugin and without `PULUMI_PARALLEL`. The last release brings the site up.
 */
export async function daily(): Promise<void> {
  process.env["CROFT_TEST_KUBERNETES_PLUGIN"] = await ensureKubernetesPlugin(say);
  const [plain, library] = [ownersProject(), ownersProject()];
  declareImages();
  const released = releasedProject(lastRelease, stack);
  try {
    addChart(released);
    const init = createRequire(`${released}/`)("./dist/commands/init/files.js") as typeof InitFiles;
    const owner = new Owner(init.siteFiles);
    const site = await releasedSite(released, stack);
    owner.edit({});
    const projectIn = (folder: string, variables = {}): Project => ({
      folder,
      site: site.in(folder, { PULUMI_PARALLEL: undefined, ...variables }),
      croft: join(folder === released ? "." : "node_modules/croft", "dist/program/croft.js"),
    });
    const compared = features.filter(({ isCompared }) => isCompared);
    await measure(
      `${lastRelease} with ${sizes[0]} releases`,
      owner,
      () => projectIn(released),
      compared,
    );
    switchToTypeScript(library, process.cwd());
    const projects = {
      pulumi: projectIn(plain),
      croft: projectIn(plain),
      library: projectIn(library, { PULUMI_NODEJS_TYPESCRIPT: "true" }),
    };
    for (const releases of sizes) {
      owner.edit({ releases });
      await measure(`${releases} releases`, owner, (way) => projects[way], features);
    }
  } finally {
    for (const folder of [released, plain, library]) rmSync(folder, { recursive: true });
    await LabSite.remove(stack);
  }
}

/** Applies the declaration, and prints a table. */
async function measure(
  title: string,
  owner: Owner,
  projectFor: (way: Way) => Project,
  chosen: readonly Feature[],
): Promise<void> {
  const { site } = projectFor("croft");
  await owner.run(projectFor("croft"), "croft", ["up", "--yes"]);
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  try {
    const floors = await layFloors(site, folder);
    const figures: Figure[] = [];
    for (const feature of chosen) {
      const { seconds, floor } = await owner.time(projectFor(feature.way), feature, floors);
      figures.push([`${feature.name} (${feature.way})`, seconds, floor]);
    }
    const resources = (await site.resources()).length;
    printFigures(`${title} and ${resources} resources, in seconds, against the floors`, figures);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
