import { existsSync } from "node:fs";
import { join } from "node:path";
import { command } from "../../inventory/suggest";
import { Engine } from "../engine/engine";
import { labVariables, renderExports } from "../engine/environment";
import { cacheFolder, projectRoot, stackPaths } from "../paths";
import { ensureToolchain } from "../toolchain/toolchain";
import type { Command } from "./command";

/** Writes nothing but shell commands to standard output. */
export const env: Command = {
  usage: "env",
  summary: `print variables for your shell; use eval "$(${command("lab", "env")})"`,
  async run({ stack, progress }) {
    const paths = stackPaths(projectRoot(), stack);
    if (!existsSync(paths.overlay)) {
      throw new Error(
        `stack ${stack} has no hosts yet; create them with "${command("lab", `--stack ${stack}`)}"`,
      );
    }
    // ensureToolchain blocks while another run fills the cache. A shell should not wait if the
    // tools are already there.
    const known = join(cacheFolder(), "bin");
    const there = existsSync(join(known, "pulumi"));
    const bin = there ? known : await ensureToolchain(progress);
    // Written each time, since a site that was destroyed and deployed again by hand has a new one.
    await new Engine(stack, paths, bin).writeKubeconfig();
    process.stdout.write(renderExports(labVariables(stack, paths), bin));
    return 0;
  },
};
