/**
 * What the real engine prints if a host cannot be asked, and after a failed run. no-answer.test.ts
 * covers all kinds.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { croftProject, type EngineProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { Sshd } from "./support/sshd";

const PROGRAM = `
if (process.env.BROKEN) process.exit(1);
const { File } = compiled("provider/kinds/file/resource");
const { LocalVolumes } = compiled("components/data/volumes/kinds/local-volumes/resource");
const access = JSON.parse(process.env.ACCESS);
new File("note", { access, path: process.env.NOTE, content: "one\\n" });
new LocalVolumes("volumes", { hosts: { "wiki/data": access.host }, erased: [], workers: [access] });
`;

/** The second message is the engine's own. */
const failedWith = (text: string) => ({
  isFailed: true,
  messages: [expect.stringContaining(text), "error: preview failed"],
});

describe.runIf(has("sshd", "engine"))("a preview", { timeout: 240_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-no-answer-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const note = join(folder, "note");
  const withoutKey = { CROFT_SSH_KEY: join(folder, "absent") };
  let sshd: Sshd;
  let engine: EngineProject;

  /** Whether it fails, and all its messages. */
  async function preview(variables: NodeJS.ProcessEnv = {}) {
    const { code, stdout } = await engine.run(["preview", "--json"], variables);
    const { diagnostics = [] } = JSON.parse(stdout) as { diagnostics?: { message: string }[] };
    return { isFailed: code !== 0, messages: diagnostics.map(({ message }) => message.trim()) };
  }

  beforeAll(async () => {
    sshd = await Sshd.start({ owns: "/srv" });
    const variables = { ACCESS: JSON.stringify(sshd.access()), NOTE: note };
    engine = croftProject(PROGRAM, { ...sshd.environment, ...variables });
    await engine.pulumi("stack", "init", "t");
  });

  // Broken by: taking the missing key for a layer that does not exist yet.
  test("of a new site fails without an SSH key", async () => {
    expect(await preview(withoutKey)).toEqual(failedWith("absent does not exist"));
  });

  test("without an SSH key has one error, and no claim about the data", async () => {
    await engine.up();
    expect(await preview(withoutKey)).toEqual(failedWith("absent does not exist"));
  });

  test("still calls tampering drift after a run whose program did not load", async () => {
    writeFileSync(note, "tampered\n");
    expect((await engine.run(["up", "--yes", "--skip-preview"], { BROKEN: "yes" })).code).not.toBe(
      0,
    );
    expect(await engine.state()).toContain("tampered");
    expect(await preview()).toEqual({
      isFailed: false,
      messages: ["the machine has drifted: content"],
    });
  });

  test("of an unreachable host has one error, and no claim about the data", async () => {
    await sshd.stop();
    expect(await preview()).toEqual(failedWith("a host is unreachable:\n  twin"));
  });
});
