import { posix } from "node:path";
import { folderAt } from "../components/backups";
import type { DataPlaces } from "../components/releases";
import {
  configFileOf,
  exportedPassphrase,
  passphraseVariable,
  pulumiOutput,
  type Workspace,
} from "./pulumi-cli";

/** What commands read of a resource in Pulumi's state. */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  /** When a run last changed it. */
  readonly modified?: string;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** With encrypted secrets. @throws UsageError with Pulumi's message if there is no such stack */
export const exportState = (stack: string, workspace: Workspace): Promise<string> =>
  pulumiOutput(stack, ["stack", "export"], workspace, { withoutSecrets: true });

/** The stacks and passphrases with which this process has decrypted a state. That takes half a second each time. */
const decrypted = new Set<string>();

const keyOf = async (stack: string, workspace: Workspace) =>
  JSON.stringify([
    configFileOf(stack, workspace),
    exportedPassphrase(workspace),
    await passphraseVariable(stack, workspace),
  ]);

export async function noteDecrypted(stack: string, workspace: Workspace): Promise<void> {
  decrypted.add(await keyOf(stack, workspace));
}

/** @throws UsageError with Pulumi's message */
export async function exportWithSecrets(stack: string, workspace: Workspace): Promise<string> {
  const state = await pulumiOutput(stack, ["stack", "export", "--show-secrets"], workspace);
  await noteDecrypted(stack, workspace);
  return state;
}

export async function canDecrypt(stack: string, workspace: Workspace): Promise<boolean> {
  if (decrypted.has(await keyOf(stack, workspace))) return true;
  return exportWithSecrets(stack, workspace).then(
    () => true,
    () => false,
  );
}

/** @param state as exported */
export function resourcesIn(state: string): readonly StateResource[] {
  const { deployment } = JSON.parse(state) as {
    deployment: { resources?: StateResource[] | null };
  };
  return deployment.resources ?? [];
}

/** When the stack's last `up` began; "" if that `up` configured no backups. */
export function lastUpOf(state: string): string {
  const times = resourcesIn(state).map(({ inputs }) => String(inputs?.["lastUp"] ?? ""));
  return times.sort().at(-1) ?? "";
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
