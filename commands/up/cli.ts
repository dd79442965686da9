import { mkdirSync, rmSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { installPulumi } from "../../artifacts/pulumi-release";
import { patientUpstream, withCause } from "../../artifacts/upstream";
import { workstationVersions } from "../../artifacts/versions";
import { hasPulumi, pulumiFolder } from "../pulumi-cli";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";

/**
 * Downloads the Pulumi CLI if there is none. It edits no start-up file of a shell.
 * @throws UsageError
 */
export async function ensurePulumi({ env, say }: CommandContext): Promise<void> {
  if (hasPulumi(env)) return;
  const folder = pulumiFolder(env);
  say(`Downloading Pulumi ${workstationVersions.pulumi} to ${folder}.`);
  await installPulumi(folder, patientUpstream()).catch((error: Error) => {
    throw new UsageError(
      `Pulumi cannot be downloaded: ${withCause(error)}\nTry again, or install it yourself: https://www.pulumi.com/docs/iac/download-install/`,
    );
  });
  const path = env["PATH"]?.split(delimiter) ?? [];
  if (path.includes(folder)) return;
  const own = [".local/bin", "bin"]
    .map((name) => `${env["HOME"]}/${name}`)
    .find((candidate) => path.includes(candidate));
  if (own === undefined) return say(`To run \`pulumi\` yourself, add ${folder} to your PATH.`);
  mkdirSync(own, { recursive: true });
  // At most a dangling link.
  rmSync(join(own, "pulumi"), { force: true });
  symlinkSync(join(folder, "pulumi"), join(own, "pulumi"));
  say(`${own}/pulumi is a link to it.`);
}
