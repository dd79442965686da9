import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../lab/paths";
import { LabSite } from "../../test/lab/support/site";
import { column, printFigures, say } from "../figures";
import { BenchProject } from "../project";
import { type Cost, timed } from "../timed";
import { hostSeconds } from "../traffic";

interface PreviewCost extends Cost {
  /** CPU seconds of the probes on all hosts together, without the daemons that they query. */
  readonly hosts: number;
}

const RUNS = 5;
/** The stack and its provider are resources too. */
const OWN = 2;

/**
 * `npm run bench -- preview`: previews of the unchanged lab, in turns with those of a stack of the
 * same size whose provider answers at once. What the engine itself needs depends on the machine and
 * its load, and the ratio hardly does.
 */
export async function preview(stack = "lab"): Promise<void> {
  const site = await LabSite.open(stack);
  const resources = (await site.resources()).length;
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  try {
    const floor = await layFloor(folder, resources);
    const previews: PreviewCost[] = [];
    const engine: Cost[] = [];
    for (let run = 0; run < RUNS; run++) {
      previews.push(await quietPreview(site, folder));
      engine.push((await floor.quietPreview()).cost);
      say(`preview ${previews[run]!.wall} s, the engine alone ${engine[run]!.wall} s`);
    }
    printFigures(`A preview of ${resources} resources, against the engine alone`, [
      ["seconds", column(previews, "wall"), column(engine, "wall")],
      ["CPU seconds on the workstation", column(previews, "cpu"), column(engine, "cpu")],
      ["CPU seconds on the hosts", column(previews, "hosts")],
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function quietPreview(site: LabSite, folder: string): Promise<PreviewCost> {
  const trace = join(folder, "trace.jsonl");
  rmSync(trace, { force: true });
  const { code, cost, stdout, stderr } = await timed(
    ["pulumi", "preview", "--non-interactive", "--expect-no-changes"],
    {
      cwd: process.cwd(),
      env: { ...site.environment, PULUMI_PARALLEL: undefined, CROFT_TRACE: trace },
    },
  );
  if (code !== 0) throw new Error(`the preview should be empty\n${stdout}${stderr}`);
  return { ...cost, hosts: hostSeconds(readFileSync(trace, "utf8")) };
}

/** @param resources in its state after the first `up` */
export async function layFloor(folder: string, resources: number): Promise<BenchProject> {
  const plugin = join(folder, "plugin");
  const main = JSON.stringify(join(packageRoot(), "dist/bench/floor/plugin.js"));
  mkdirSync(plugin);
  writeFileSync(join(plugin, "pulumi-resource-floor"), `#!/usr/bin/env node\nrequire(${main});\n`, {
    mode: 0o755,
  });
  const project = new BenchProject(
    folder,
    "bench/floor/program.js",
    { CROFT_BENCH_RESOURCES: String(resources - OWN) },
    { plugins: { providers: [{ name: "floor", path: plugin }] }, options: { refresh: "always" } },
  );
  await project.init();
  await project.up();
  return project;
}
