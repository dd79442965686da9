import { cpSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as InitFiles from "../../commands/init/files";
import { switchToTypeScript } from "../../commands/init/typescript";
import { ensureKubernetesPlugin } from "../../lab/plugins/original";
import { releasedProject, releasedSite } from "../../test/lab/support/released-project";
import { LabSite } from "../../test/lab/support/site";
import { type Figure, printFigures, say } from "../figures";
import { type Feature, features, type Way } from "./features";
import { secondsOf, timeFloors } from "./floors";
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

  /** @returns the seconds of each run */
  async time(project: Project, feature: Feature): Promise<number[]> {
    const { name, way, command, edit, afterUpgrade, isSlow } = feature;
    const seconds: number[] = [];
    while (seconds.length < (isSlow ? 1 : RUNS)) {
      if (edit) this.edit(edit(`edit-${Date.now()}`));
      if (afterUpgrade) {
        this.edit({ isUpgraded: true });
        await this.run(project, "croft", ["up", "counter1", "--yes"]);
      }
      seconds.push(await secondsOf(() => this.run(project, way, command)));
      this.edit({ isUpgraded: false });
    }
    say(`${name} (${way}): ${seconds.map((time) => time.toFixed(1)).join(", ")} s`);
    return seconds;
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
    const projectIn = (folder: string, variables = {}): Project => ({
      folder,
      site: site.in(folder, { PULUMI_PARALLEL: undefined, ...variables }),
      croft: join(folder === released ? "." : "node_modules/croft", "dist/program/croft.js"),
    });
    const former = await timeLastRelease(owner, projectIn(released));
    switchToTypeScript(library, process.cwd());
    const projects = {
      pulumi: projectIn(plain),
      croft: projectIn(plain),
      library: projectIn(library, { PULUMI_NODEJS_TYPESCRIPT: "true" }),
    };
    const [small, large] = sizes;
    const present = await timeSize(owner, projects, small);
    printFigures(
      `Seconds with ${small} releases, against ${lastRelease}`,
      [...former].map(([feature, seconds]) => [feature.name, present.get(feature)!, seconds]),
    );
    await timeSize(owner, projects, large);
  } finally {
    for (const folder of [released, plain, library]) rmSync(folder, { recursive: true });
    await LabSite.remove(stack);
  }
}

async function timeLastRelease(owner: Owner, project: Project) {
  owner.edit({});
  await owner.run(project, "croft", ["up", "--yes"]);
  const times = new Map<Feature, number[]>();
  for (const feature of features.filter(({ isCompared }) => isCompared))
    times.set(feature, await owner.time(project, feature));
  return times;
}

async function timeSize(owner: Owner, projects: Record<Way, Project>, releases: number) {
  const { site } = projects.croft;
  owner.edit({ releases });
  await owner.run(projects.croft, "croft", ["up", "--yes"]);
  await site.quiet(60);
  const floors = await timeFloors(site);
  const times = new Map<Feature, number[]>();
  for (const feature of features)
    times.set(feature, await owner.time(projects[feature.way], feature));
  const figures = [...times].map(([{ name, way, floors: parts }, seconds]): Figure => {
    const floor = parts.reduce((sum, part) => sum + floors[part], 0);
    return [`${name} (${way})`, seconds, floor];
  });
  const resources = (await site.resources()).length;
  printFigures(`Seconds with ${releases} releases and ${resources} resources, against floors`, [
    ...figures,
    ...Object.entries(floors),
  ]);
  return times;
}
