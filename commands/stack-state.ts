import { posix } from "node:path";
import { folderAt } from "../components/data/backups/live/places";
import type { DataPlaces } from "../components/releases/data/refusals";
import { Ownership } from "../provider/ownership/ownership";
import { emptyState, parseState, type StackState } from "../provider/stack-state";
import { UsageError } from "./command-line";
import { hasBackend, hasPulumi, pulumiOutput, runPulumi, type Workspace } from "./pulumi-cli";

/** With encrypted secrets. @throws UsageError with Pulumi's message if there is no such stack */
export const exportState = (stack: string, workspace: Workspace): Promise<string> =>
  pulumiOutput(stack, ["stack", "export"], workspace, { withoutSecrets: true });

/** @throws UsageError with Pulumi's message */
export const exportWithSecrets = (stack: string, workspace: Workspace): Promise<string> =>
  pulumiOutput(stack, ["stack", "export", "--show-secrets"], workspace);

export const canDecrypt = (stack: string, workspace: Workspace): Promise<boolean> =>
  exportWithSecrets(stack, workspace).then(
    () => true,
    () => false,
  );

/** @param state as exported */
export const resourcesIn = (state: string) => parseState(state).resources;

/** Which hosts a stack may change. One whose state is not on this workstation owns none. */
export function ownershipOf(stack: string, workspace: Workspace): Ownership {
  const read = async () => {
    if (!hasPulumi(workspace.env) || !hasBackend(workspace)) return emptyState;
    const options = { withoutSecrets: true } as const;
    const { succeeded, stdout, stderr } = await runPulumi(
      stack,
      ["stack", "export"],
      workspace,
      options,
    );
    if (succeeded) return parseState(stdout);
    if (stderr.includes("no stack named")) return emptyState;
    throw new UsageError(stderr);
  };
  let state: Promise<StackState> | undefined;
  return new Ownership(stack, () => (state ??= read()), workspace.env);
}

/** Where the releases had their data in the last run; undefined if none had any. */
export function dataPlacesIn(state: string): DataPlaces | undefined {
  const guard = resourcesIn(state).find(({ type }) => type.endsWith(":ReleaseData"));
  return guard?.inputs as DataPlaces | undefined;
}

/** The `backups.to` of the last run; undefined unless that was a folder of one host. */
export function storedBackups(state: string): { host: string; folder: string } | undefined {
  const inputs = resourcesIn(state).find(({ type }) => type.endsWith(":HostBackup"))?.inputs;
  if (inputs?.["server"] === undefined) return undefined;
  const folder = posix.dirname(folderAt(String(inputs["repository"])));
  return { host: String(inputs["server"]), folder };
}
