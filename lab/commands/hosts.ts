import { availableParallelism, totalmem } from "node:os";
import { join } from "node:path";
import { chartsIn } from "../../artifacts/charts";
import { statedIn, versionsOf } from "../../artifacts/stated";
import { Upstream } from "../../artifacts/upstream";
import { pathText } from "../../inventory/fault";
import { inventoryData } from "../../inventory/parse";
import { isolate } from "../../inventory/twin/endpoints";
import { Engine } from "../engine/engine";
import { dueBuilds, withForecast } from "../forecast";
import { ensureMirror } from "../mirror/fill";
import { chartImagesIn } from "../mirror/images/applications/recipes";
import { serveMirror } from "../mirror/mirror";
import { findUnavailable } from "../mirror/unavailable";
import { hostsLock, limitsRecord, projectRoot } from "../paths";
import { ensurePlugins } from "../plugins/install";
import type { Progress } from "../progress";
import { withFileLock } from "../toolchain/file-lock";
import { goBinary } from "../toolchain/go-binaries";
import { requireGoFor } from "../toolchain/go-build";
import { ensureToolchain, ensureWireguardGo } from "../toolchain/toolchain";
import { ensureWorkstation } from "../toolchain/workstation";
import { flatInventory, hostFacts } from "../twin/inventory";
import { raiseLimits } from "../twin/limits";
import type { MirrorFacts } from "../twin/overlay";
import { twinNetwork } from "../twin/plan";
import { requireWorkstation, sizeWarning } from "../twin/requirements";
import { Twin } from "../twin/twin";
import type { Command, CommandInput } from "./command";

/**
 * Everything before `pulumi up`, for running that by hand or for trying one part of Croft on live
 * hosts.
 */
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
  /** A sentence for each field of the inventory that the twin replaces or leaves out. */
  readonly differences: readonly string[];
}

/**
 * Prepares workstation, tools, mirror, hosts, overlay, stack and plugins. Each needs those before
 * it.
 * @param inventory inventory to use instead of the stack's own, relative to the project
 */
export async function raiseHosts(
  { stack, progress }: CommandInput,
  inventory?: string,
): Promise<Raised> {
  // Checks that may fail come before the slow steps.
  const text = flatInventory(projectRoot(), stack, inventory);
  const stated = inventoryData(text);
  const site = statedIn(stated);
  const names = hostFacts(text).map(({ name }) => name);
  progress("checking the workstation");
  await requireWorkstation(site.kubernetes !== undefined);
  const workstation = { cpus: availableParallelism(), memoryGiB: totalmem() / 2 ** 30 };
  const tooLarge = site.kubernetes && sizeWarning(names.length, workstation);
  if (tooLarge) progress(`warning: ${tooLarge}`);
  // This binary is always built from source, so every new cache needs Go.
  await requireGoFor(goBinary("registry"), "amd64");
  await ensureWorkstation(progress);
  const building = withForecast(progress, dueBuilds(site));
  const bin = await ensureToolchain(building);
  // Charts are rendered with its Helm.
  process.env["PATH"] = `${bin}:${process.env["PATH"]}`;
  const unavailable = await findUnavailable(stated, projectRoot(), new Upstream());
  const { value: ofTwin, changes } = isolate(stated, twinNetwork(stack).subnet, names, unavailable);
  const differences = changes.map(({ path, reason }) => `${pathText(path)} ${reason}`);
  for (const line of differences) progress(`twin: ${line}`);
  await ensureWireguardGo(building);
  const content = await ensureMirror(
    building,
    versionsOf(statedIn(ofTwin)),
    chartsIn(ofTwin),
    site,
    chartImagesIn(ofTwin, projectRoot()),
  );
  // Two runs at once would both create a host that neither has found.
  const raised = await withFileLock(hostsLock(), () =>
    raise(stack, bin, { ...content, unavailable }, progress, inventory),
  );
  return { ...raised, differences };
}

async function raise(
  stack: string,
  bin: string,
  content: Pick<MirrorFacts, "lock" | "ceph" | "unavailable">,
  progress: Progress,
  inventory?: string,
): Promise<Pick<Raised, "twin" | "engine">> {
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
