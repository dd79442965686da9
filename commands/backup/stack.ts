import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { readInventory } from "../../inventory/project";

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
export async function readStack(project: string, name: string): Promise<Stack> {
  const settings = process.env["PULUMI_OPTION_CONFIG_FILE"] ?? join(project, `Pulumi.${name}.yaml`);
  return {
    name,
    state: await exported(project, name),
    settings: existsSync(settings) ? readFileSync(settings, "utf8") : "",
    inventory: readInventory(project, name),
  };
}

async function exported(cwd: string, name: string): Promise<string> {
  const args = ["stack", "export", "--stack", name, "--non-interactive"];
  try {
    return (await promisify(execFile)("pulumi", args, { cwd, maxBuffer: 1 << 30 })).stdout;
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw new Error(`pulumi ${args.join(" ")}: ${stderr?.trim() || message}`);
  }
}
