import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { eventually, LabSite } from "../test/lab/support/site";
import { withWorker } from "../test/lab/support/worker";
import { column, printFigures, say } from "./figures";
import { preview } from "./floor/main";
import { traffic } from "./traffic";

const inventory = "stacks/lab.yaml";

/** `npm run bench`: takes the lab down and measures a new one. Takes about ten minutes. */
export async function lab(): Promise<void> {
  const closed = LabSite.unopened();
  say("creating bare hosts");
  await closed.lab("down");
  await closed.lab("hosts");
  say("first up, until the web app responds");
  const started = performance.now();
  const site = await LabSite.open();
  await site.up();
  const url = await site.output("page");
  await eventually("the web app", 60, () => site.fetch(url));
  const firstUp = secondsSince(started);

  await preview();
  const hosts = await tracedPreview(site);

  say("adding a worker");
  const before = readFileSync(inventory, "utf8");
  let addWorker: number;
  try {
    writeFileSync(inventory, withWorker(before));
    await site.lab("hosts");
    const at = performance.now();
    await site.up();
    addWorker = secondsSince(at);
  } finally {
    writeFileSync(inventory, before);
  }
  await site.up();
  await site.lab("hosts");

  printFigures("The lab", [
    ["seconds from bare hosts to a web app", firstUp],
    ["seconds to add a worker", addWorker],
    ["SSH connections per host in a preview", column(hosts, "connections")],
    ["their round trips", column(hosts, "roundTrips")],
  ]);
}

async function tracedPreview(site: LabSite) {
  const directory = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const file = join(directory, "trace.jsonl");
  try {
    await site.run("env", [`CROFT_TRACE=${file}`, "pulumi", "preview", "--non-interactive"]);
    return traffic(readFileSync(file, "utf8"));
  } finally {
    rmSync(directory, { recursive: true });
  }
}

const secondsSince = (start: number): number => (performance.now() - start) / 1000;
