import { expect } from "vitest";
import type { LabSite } from "./site";
import { askForRows } from "./rows";

/**
 * Works with the release `book`, a `guestbook`, on a small site whose control plane is the host
 * `one`.
 */
export function bookOn(site: () => LabSite, stack: string) {
  const croftLine = (...args: readonly string[]) => [
    "dist/program/croft.js",
    ...args,
    "--stack",
    stack,
  ];

  async function croft(...args: readonly string[]) {
    const { code, stdout, stderr } = await site().run("node", croftLine(...args), 1500);
    return { code, said: stdout + stderr };
  }

  async function must(...args: readonly string[]): Promise<string> {
    const { code, said } = await croft(...args);
    expect(code, said).toBe(0);
    return said;
  }

  const kubectl = (args: string) =>
    site().on("one", `kubectl --kubeconfig /etc/kubernetes/admin.conf -n book ${args}`);

  /** The guestbook's rows, after adding this one. */
  async function rows(line?: string): Promise<string[]> {
    return (await site().on("one", askForRows("book", "guestbook", line))).split("\n").slice(1, -1);
  }

  async function refusal(): Promise<string> {
    const { code, stdout, stderr } = await site().run("pulumi", ["preview", "--non-interactive"]);
    expect(code, stdout).not.toBe(0);
    return stdout + stderr;
  }

  return { croftLine, croft, must, kubectl, rows, refusal };
}
