import { readInventory } from "../../inventory/project";
import { configTextOf, pulumiOutput, type Workspace } from "../../inventory/pulumi-cli";

/** The parts of a stack that exist only on the workstation. */
export interface Stack {
  readonly name: string;
  /** As `pulumi stack export` prints it, with encrypted secrets. */
  readonly state: string;
  /** Contents of Pulumi.STACK.yaml. It holds the salt, which is needed with the passphrase to decrypt the secrets. */
  readonly settings: string;
  readonly inventory: string;
}

/** @throws Error with Pulumi's error message if there is no such stack */
export async function readStack(name: string, workspace: Workspace): Promise<Stack> {
  return {
    name,
    state: await pulumiOutput(name, ["stack", "export"], workspace, { withoutSecrets: true }),
    settings: configTextOf(name, workspace),
    inventory: readInventory(workspace.project, name),
  };
}
