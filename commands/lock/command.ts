import { join, relative } from "node:path";
import { defaults } from "../../inventory/defaults";
import { command } from "../../inventory/suggest";
import type { Command } from "../run";
import { lockProject } from "./project";

const usage = `${command("lock", "[FILE.yaml]")}

Adds the missing hashes of the artifacts that the stacks' inventories use to a lock file (artifacts/lock.yaml by default),
and removes the rows that no inventory uses any more. Helm charts are kept in artifacts/charts/. They are rendered, so that
their images are pinned too, and Helm is downloaded for that if the workstation has none.

It also records the architectures and the VOLUME paths of each release's image, which the preview checks. For a host in
an inventory's \`registries\`, it reads the password from that stack with the Pulumi CLI.`;

export const lockCommand: Command<{ readonly named: string | undefined }, boolean | number> = {
  usage,
  parse: ([named]) => ({ named }),
  async work({ named }, context) {
    const file = named ?? join(relative("", context.project), defaults.lock);
    if (!/\.ya?ml$/.test(file)) {
      context.say(usage);
      return 2;
    }
    const report = (line: string) => void process.stderr.write(`${line}\n`);
    const { summary, problems, isComplete } = await lockProject(file, context, report);
    context.say(summary);
    problems.forEach(report);
    return isComplete;
  },
};
