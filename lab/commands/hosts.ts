import { join } from "node:path";
import { chartsIn } from "../../artifacts/charts";
import { statedIn, versionsOf } from "../../artifacts/stated";
import { inventoryData } from "../../inventory/parse";
import { readInventory } from "../../inventory/project";
import { Engine } from "../engine/engine";
import { dueBuilds, withForecast } from "../forecast";
import { ensureMirror } from "../mirror/fill";
import { chartImagesIn } from "../mirror/images/applications/recipes";
import { serveMirror } from "../mirror/mirror";
import { hostsLock, limitsRecord, projectRoot } from "../paths";
import { ensurePlugins } from "../plugins/install";
import type { Progress } from "../progress";
import { withFileLock } from "../toolchain/file-lock";
import { goBinary } from "../toolchain/go-binaries";
import { requireGoFor } from "../toolchain/go-build";
import { ensureToolchain, ensureWireguardGo } from "../toolchain/toolchain";
import { ensureWorkstation } from "../toolchain/workstation";
import { raiseLimits } from "../twin/limits";
import type { MirrorFacts } from "../twin/overlay";
import { requireWorkstation } from "../twin/requirements";
import { Twin } from "../twin/twin";
import type { Command, CommandInput } from "./command";

/** Everything before `pulumi up`, for running that by hand or for trying one part of Croft on live hosts. */
export const hosts: Command = {
  usage: "hosts",
  summary: "create the hosts, the mirror and an empty stack, but apply nothing",
  async run(input) {
    await raiseHosts(input);
    return 0;
  },
};

/** What `up` works with. */
export interface Raised {
  readonly twin: Twin;
  readonly engine: Engine;
}

/**
 * Prepares workstation, tools, mirror, hosts, overlay, stack and plugins. Each needs those before it.
 * @param inventory inventory to use instead of the stack's own, relative to the project
 */
export async function raiseHosts(
  { stack, progress }: CommandInput,
  inventory?: string,
): Promise<Raised> {
  // Checks that may fail come before the slow steps.
  const stated = inventoryData(readInventory(projectRoot(), stack, inventory)) as unknown;
  const site = statedIn(stated);
  progress("checking the workstation");
  await requireWorkstation(site.kubernetes !== undefined);
  // This binary is always built from source, so every new cache needs Go.
  await requireGoFor(goBinary("registry"), "amd64");
  await ensureWorkstation(progress);
  const building = withForecast(progress, dueBuilds(site));
  const bin = await ensureToolchain(building);
  // Charts are rendered with its Helm.
  process.env["PATH"] = `${bin}:${process.env["PATH"]}`;
  await ensureWireguardGo(building);
  const content = await ensureMirror(
    building,
    versionsOf(site),
    chartsIn(stated),
    site,
    chartImagesIn(stated, projectRoot()),
  );
  // Two runs at once would both create a host that neither has found.
  return withFileLock(hostsLock(), () => raise(stack, bin, content, progress, inventory));
}

async function raise(
  stack: string,
  bin: string,
  content: Pick<MirrorFacts, "lock" | "ceph">,
  progress: Progress,
  inventory?: string,
): Promise<Raised> {
  raiseLimits(limitsRecord(), progress);
  const twin = await Twin.open(stack, progress, inventory);
  await twin.up(progress, async (gateway) => {
    const { http, registry } = await serveMirror(gateway, progress);
    progress(`mirror: ${http} and ${registry}`);
    return { ...content, http, registry };
  });
  const engine = new Engine(stack, twin.paths, bin);
  await engine.prepare(progress, inventory);
  await ensurePlugins(twin.paths.pulumiHome, join(bin, "pulumi"), progress);
  await twin.removeStrays(await engine.resourceNames(), progress);
  return { twin, engine };
}
