import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** A value of a stack's configuration, decrypted by the Pulumi CLI. @throws Error with the CLI's last line */
export async function readStackSecret(stack: string, key: string): Promise<string> {
  const args = ["config", "get", key, "--stack", stack, "--non-interactive"];
  try {
    return (await promisify(execFile)("pulumi", args)).stdout.replace(/\n$/, "");
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw new Error((stderr?.trim() || message).split("\n").at(-1));
  }
}
