import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { readInventory } from "../../inventory/project";

/** What only the workstation knows of a stack. */
export interface Stack {
  readonly name: string;
  /** As `pulumi stack export` prints it, with encrypted secrets. */
  readonly state: string;
  /** Text of Pulumi.STACK.yaml. With the salt in it, the stack's passphrase opens the secrets. */
  readonly settings: string;
  readonly inventory: string;
}

/** @throws Error with Pulumi's own words if it has no such stack */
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
  const words = ["stack", "export", "--stack", name, "--non-interactive"];
  try {
    return (await promisify(execFile)("pulumi", words, { cwd, maxBuffer: 1 << 30 })).stdout;
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw new Error(`pulumi ${words.join(" ")}: ${stderr?.trim() || message}`);
  }
}
