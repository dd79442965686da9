import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { packageRoot } from "../../lab/paths";
import { LabSite } from "../../test/lab/support/site";
import { machine, reportFigures, say } from "../figures";
import { BenchProject } from "../project";
import { type Cost, timed } from "../timed";
import { hostSeconds } from "../traffic";
import { type Floor, type PreviewCost, renderFloor } from "./report";

const RUNS = 5;
/** The stack and its provider are resources too. */
const OWN = 2;

/**
 * `npm run bench -- preview`: previews of the unchanged lab, in turns with those of a stack of the same size whose provider
 * answers at once. What the engine itself needs depends on the machine and its load, and the ratio hardly does.
 */
export async function preview(stack = "lab"): Promise<void> {
  const site = await LabSite.open(stack);
  const resources = (await site.resources()).length;
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  try {
    const floor = await layFloor(folder, resources);
    const costs: { croft: PreviewCost; floor: Cost }[] = [];
    for (let run = 0; run < RUNS; run++) {
      const croft = await quietPreview(site, folder);
      costs.push({ croft, floor: (await floor.quietPreview()).cost });
      say(`preview ${croft.wall.toFixed(1)} s, floor ${costs.at(-1)!.floor.wall.toFixed(1)} s`);
    }
    const allLayers = stack === "lab" ? await withAllLayers(site, folder) : undefined;
    reportFigures(
      "An unchanged site",
      renderFloor({ machine: machine(), resources, costs, allLayers }),
    );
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
      env: { ...site.environment, CROFT_TRACE: trace },
    },
  );
  if (code !== 0) throw new Error(`the preview should be empty\n${stdout}${stderr}`);
  return { ...cost, hosts: hostSeconds(readFileSync(trace, "utf8")) };
}

/** Previews of the lab with web, monitoring, backups and a virtual IP, which are removed again afterwards. */
async function withAllLayers(site: LabSite, folder: string): Promise<Floor["allLayers"]> {
  const inventory = "stacks/lab.yaml";
  const before = readFileSync(inventory, "utf8");
  const document = parseDocument(before);
  document.set("web", { domain: "lab.internal", certificates: "own" });
  document.deleteIn(["releases", "visits", "expose"]);
  document.setIn(["releases", "visits", "page"], { name: "visits", service: "visits", port: 80 });
  document.setIn(["classes", "gate", "roles"], ["load-balancer", "monitoring"]);
  document.set("monitoring", { keep: "1d" });
  document.set("backups", { to: "gate:/srv/bench-backups", folders: ["/etc"] });
  document.setIn(["kubernetes", "address"], "10.77.0.5");
  try {
    say("adding the other layers");
    writeFileSync(inventory, document.toString());
    await site.up();
    await site.quiet(300);
    const costs: PreviewCost[] = [];
    for (let run = 0; run < RUNS; run++) costs.push(await quietPreview(site, folder));
    return { resources: (await site.resources()).length, costs };
  } finally {
    writeFileSync(inventory, before);
    await site.up();
  }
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
