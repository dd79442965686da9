import { join, relative } from "node:path";
import { chartImagesOfStacks } from "../components/releases/charts/lock";
import { askHidden } from "../inventory/hidden-prompt";
import { projectFolder } from "../inventory/project";
import { command } from "../inventory/suggest";
import { lockProject } from "./lock-project";

const usage = `${command("lock", "[FILE.yaml]")}

Adds the missing hashes of the artifacts that the stacks' inventories use to a lock file (artifacts/lock.yaml by default),
and removes the rows that no inventory uses any more. Helm charts are kept in artifacts/charts/. They are rendered, so that
their images are pinned too, and Helm is downloaded for that if the workstation has none.

It also records the architectures and the VOLUME paths of each release's image, which the preview checks. For a host in
an inventory's \`registries\`, it reads the password from that stack with the Pulumi CLI.
`;

async function main(named?: string): Promise<number> {
  const project = projectFolder(process.cwd());
  const file = named ?? join(relative("", project), "artifacts/lock.yaml");
  if (!/\.ya?ml$/.test(file)) {
    process.stdout.write(usage);
    return file === "--help" || file === "-h" ? 0 : 2;
  }
  const report = (line: string) => void process.stderr.write(`${line}\n`);
  const workspace = {
    project,
    env: process.env,
    ...(process.stdin.isTTY && { askSecretly: askHidden }),
  };
  const { summary, problems, isComplete } = await lockProject(
    file,
    workspace,
    report,
    chartImagesOfStacks,
  );
  process.stdout.write(`${summary}\n`);
  problems.forEach(report);
  return isComplete ? 0 : 1;
}

main(process.argv[2]).then(
  (code) => (process.exitCode = code),
  (error: Error) => {
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  },
);
