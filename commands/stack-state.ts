import { pulumiOutput, type Workspace } from "../inventory/pulumi-cli";

/** What commands read of a resource in Pulumi's state. */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** With encrypted secrets. @throws UsageError with Pulumi's message if there is no such stack */
export const exportState = (stack: string, workspace: Workspace): Promise<string> =>
  pulumiOutput(stack, ["stack", "export"], workspace, { withoutSecrets: true });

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
