import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { extract } from "tar";
import { UsageError } from "../../commands/command-line";
import { inventoryOf } from "../../inventory/project";
import { projectRoot, stackPaths } from "../paths";
import { renderReport } from "../rehearsal/report";
import { watch } from "../rehearsal/watch";
import { watchedOf } from "../rehearsal/watched";
import { run } from "../twin/run";
import { flatInventory } from "../twin/inventory";
import type { Command } from "./command";
import { raiseHosts } from "./hosts";

/**
 * Tries a changed inventory on the lab's hosts: shows the preview, the time it takes, and what it
 * interrupts.
 */
export const rehearse: Command = {
  usage: "rehearse [REVISION]",
  summary: "apply the committed inventory (HEAD), then yours; report interruptions",
  async run(input) {
    const { stack, progress, positionals } = input;
    const [revision = "HEAD"] = positionals;
    if (positionals.length > 1) throw new UsageError("rehearse takes only one revision");

    const committed = await committedInventory(stack, revision);
    const before = await raiseHosts(input, committed);
    progress(`engine: pulumi up with the inventory of ${revision}`);
    const converged = await before.engine.up();
    if (converged !== 0) return converged;

    const { twin, engine } = await raiseHosts(input);
    progress("engine: pulumi preview of the changed inventory");
    const previewed = await engine.preview();
    if (previewed !== 0) return previewed;

    const staying = twin.plan.hosts.filter(({ name }) => before.twin.has(name));
    const stop = watch(watchedOf(staying, await engine.writeKubeconfig()));
    const started = performance.now();
    progress("engine: pulumi up with the changed inventory");
    const code = await engine.up();
    const upSeconds = (performance.now() - started) / 1000;
    const interruptions = await stop();
    const quiet = code === 0 && (await engine.isQuiet());
    process.stdout.write(renderReport({ stack, revision, upSeconds, interruptions, quiet }));
    await twin.removeStrays(await engine.resourceNames(), progress);
    return code !== 0 ? code : quiet ? 0 : 1;
  },
};

/**
 * Writes a stack's inventory and its includes from a git revision to the lab's folder, as one file.
 * @returns its path, relative to the project
 */
async function committedInventory(stack: string, revision: string): Promise<string> {
  const root = projectRoot();
  const folder = join(stackPaths(root, stack).folder, "rehearsal");
  const [archive, project] = [join(folder, "project.tar"), join(folder, "project")];
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(project, { recursive: true });
  await run("git", ["archive", "--output", archive, revision], { cwd: root });
  await extract({ file: archive, cwd: project });
  const copy = join(folder, "before.yaml");
  writeFileSync(copy, flatInventory(project, stack, inventoryOf(root, stack)));
  return relative(root, copy);
}
