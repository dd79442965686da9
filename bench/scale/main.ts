import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import type { HostAccess } from "../../provider/access";
import { column, type Figure, printFigures, say } from "../figures";
import { peakMemory } from "../memory";
import { BenchProject } from "../project";
import { traffic } from "../traffic";
import { Simulator } from "./simulator";

/** The first size has as many resources as the lab, but its hosts do not compete for the cores. */
const SIZES = [13, 50, 100, 200];
const PREVIEWS = 3;

/** `npm run bench -- scale [HOSTS...]`: previews of many simulated hosts. */
export async function scale(...args: string[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "croft-bench-"));
  const simulator = new Simulator(join(folder, "hosts"));
  try {
    for (const count of args.length > 0 ? args.map(Number) : SIZES) {
      const hosts = await simulator.grow(count);
      printFigures(
        `${count} simulated hosts`,
        await measure(hosts, simulator.sshKey, join(folder, String(count))),
      );
    }
  } finally {
    simulator.close();
    rmSync(folder, { recursive: true });
  }
}

async function measure(
  hosts: readonly HostAccess[],
  sshKey: string,
  folder: string,
): Promise<Figure[]> {
  const count = hosts.length;
  mkdirSync(join(folder, "stacks"), { recursive: true });
  writeFileSync(join(folder, "stacks", "bench.yaml"), renderInventory(hosts));
  const trace = join(folder, "trace.jsonl");
  const project = new BenchProject(folder, "bench/scale/program.js", {
    CROFT_SSH_KEY: sshKey,
    CROFT_BENCH_FILES: join(folder, "files"),
  });
  await project.init();
  say(`${count} hosts: first up`);
  // Each file needs a shell. With more of them at a time, the machine would mostly be busy starting
  // shells.
  const first = await project.up({ PULUMI_SKIP_CHECKPOINTS: "true", PULUMI_PARALLEL: "32" });
  const previews: Record<"wall" | "cpu" | "peakMiB", number>[] = [];
  // The first preview fills the simulator's cache.
  await project.quietPreview();
  for (let run = 1; run <= PREVIEWS; run++) {
    const { done, peakMiB } = await peakMemory(() => project.quietPreview());
    previews.push({ ...done.cost, peakMiB });
    say(
      `${count} hosts: preview ${done.cost.wall.toFixed(1)} s, ${done.cost.cpu.toFixed(1)} s of CPU, ${peakMiB} MiB`,
    );
  }
  await project.quietPreview({ CROFT_TRACE: trace });
  const seen = traffic(readFileSync(trace, "utf8"));
  return [
    ["resources", await project.resources()],
    ["seconds of the first run", first.cost.wall],
    ["seconds of a preview", column(previews, "wall")],
    ["its CPU seconds", column(previews, "cpu")],
    ["its peak MiB", column(previews, "peakMiB")],
    ["its SSH connections per host", column(seen, "connections")],
    ["their round trips", column(seen, "roundTrips")],
  ];
}

/** An inventory of hosts without roles. */
function renderInventory(hosts: readonly HostAccess[]): string {
  const rows = hosts.map(({ host, address, port, hostKey }, index) => {
    const mesh = `10.66.${Math.floor(index / 250)}.${(index % 250) + 1}`;
    return [host, { class: "plain", address, port, hostKey, mesh }];
  });
  return stringify({
    site: "bench",
    defaults: 2027,
    classes: { plain: { architecture: "amd64", roles: [] } },
    hosts: Object.fromEntries(rows) as object,
    mesh: { kind: "wireguard", network: "10.66.0.0/16" },
  });
}
