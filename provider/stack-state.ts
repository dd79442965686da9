/**
 * The stack's state as Pulumi has saved it. The engine shows a provider and a program only one
 * resource at a time.
 */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { projectFolder } from "../inventory/project";

/**
 * A resource in Pulumi's state. Its secrets are encrypted, unless the state was exported with them.
 */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  readonly created?: string;
  /** When a run last changed it. */
  readonly modified?: string;
  readonly retainOnDelete?: boolean;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

export interface StackState {
  /** When it was last saved, in ISO 8601 and UTC; "" if it is empty. An import keeps this time. */
  readonly time: string;
  readonly resources: readonly StateResource[];
}

export const emptyState: StackState = { time: "", resources: [] };

/** @param exported as `pulumi stack export` prints it */
export function parseState(exported: string): StackState {
  const { deployment } = JSON.parse(exported) as {
    deployment: { manifest?: { time: string }; resources?: StateResource[] | null };
  };
  const { manifest, resources } = deployment;
  if (!resources?.length) return emptyState;
  return { time: manifest ? new Date(manifest.time).toISOString() : "", resources };
}

const states = new Map<string, Promise<StackState>>();

/** As it was at the first call in this process, which the engine has started. */
export function savedState(stack: string): Promise<StackState> {
  if (!states.has(stack)) states.set(stack, exportDuringRun(stack).then(parseState));
  return states.get(stack)!;
}

/**
 * A backend in a folder rewrites the attributes of the state in place, and an export at that moment
 * fails with "EOF".
 */
const ATTEMPTS = 5;

/** What the engine has saved so far, with encrypted secrets. */
export async function exportDuringRun(stack: string): Promise<string> {
  const args = ["stack", "export", "--stack", stack, "--non-interactive"];
  const options = { cwd: projectFolder(process.cwd()), maxBuffer: Infinity };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return (await promisify(execFile)("pulumi", args, options)).stdout;
    } catch (error) {
      if (attempt < ATTEMPTS) continue;
      throw new Error(
        `the state of ${stack} cannot be read: ${(error as Error).message.trim()}\n` +
          `\`pulumi stack export --stack ${stack}\` has to work here, so put the folder of pulumi on your PATH, and with Pulumi Cloud, ` +
          "name the stack's organisation with `pulumi org set-default`",
      );
    }
  }
}
