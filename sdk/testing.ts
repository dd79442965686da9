// `croft/testing`. Users' tests depend on what this exports.
import { fork } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import type { Exposure } from "../components/outputs";
import { projectFolder } from "../inventory/project";
import { entryFile } from "../program/from-bundle";

/** What a program declares for one stack. */
export interface Declared {
  /** All of them, the program's own too. Only the types and inputs of those are stable. */
  readonly resources: readonly DeclaredResource[];
  /** By name. */
  readonly releases: Readonly<Record<string, DeclaredRelease>>;
  /**
   * What is open to the internet, as in the stack's output, and the program's own Ingresses that
   * are.
   */
  readonly exposure: Exposure;
}

export interface DeclaredResource {
  /** "kubernetes:core/v1:ConfigMap" */
  readonly type: string;
  readonly name: string;
  /** As in a preview: whatever depends on another resource's output is absent. */
  readonly inputs: Readonly<Record<string, unknown>>;
}

export interface DeclaredRelease {
  readonly namespace: string;
  /** In full, with their registry and tag. Those of a chart too. */
  readonly images: readonly string[];
  readonly volumes: readonly DeclaredVolume[];
  readonly webApps: readonly DeclaredWebApp[];
}

export interface DeclaredVolume {
  /** The name of its claim, or its `path`. */
  readonly name: string;
  /**
   * With "folder" it is in the backup of a host, with "none" it needs no backup, and with
   * "uncovered" it has none.
   */
  readonly backup: "paused" | "stopped" | "live" | "folder" | "none" | "uncovered";
}

export interface DeclaredWebApp {
  readonly url: string;
  readonly from: "home" | "internet";
  /** Whether the site's login is in front of it. */
  readonly login: boolean;
}

/**
 * Runs the project's program for a stack under Pulumi's mocks, in a process of its own. It contacts
 * no host, and needs neither the Pulumi CLI nor a passphrase: each secret of the stack has a
 * made-up value.
 *
 * @example
 * const { exposure } = await runProgram("home");
 * assert.deepEqual(exposure, {});
 *
 * @throws with the program's error, such as the faults of the inventory
 */
export async function runProgram(stack: string): Promise<Declared> {
  const child = fork(entryFile("mocked-program"), [stack], {
    cwd: projectFolder(process.cwd()),
    execArgv: [],
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  let declared: Declared | undefined;
  child.once("message", (message) => (declared = message as Declared));
  const [errors] = await Promise.all([text(child.stderr!), once(child, "close")]);
  if (declared === undefined || child.exitCode !== 0)
    throw new Error(`the program fails for ${stack}: ${errors.trim()}`);
  return declared;
}
