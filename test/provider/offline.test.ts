import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { croftProject, type EngineProject } from "../support/engine-project";
import { Sshd } from "./support/sshd";
import { has } from "../support/prerequisites";

// A host that is declared offline, under the real engine. The provider reads the inventory itself;
// the program's accesses are built here as the program would build them.

const PROGRAM = `
const { File } = compiled("provider/kinds/file/resource");
const access = JSON.parse(process.env.ACCESS);
for (const name of process.env.FILES.split(" ").filter((name) => name !== ""))
  new File(name, { access, path: process.env.FOLDER + "/" + name, content: process.env.CONTENT ?? "one\\n",
    ...(name === "late" && { deferrable: true }) });
`;

describe.runIf(has("sshd", "engine"))("a host that is off", { timeout: 240_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "croft-offline-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  let sshd: Sshd;
  let engine: EngineProject;
  const file = (name: string) => join(folder, name);

  /** Writes the inventory and returns the program's variables for a host in this state. */
  function world(state: "present" | "offline" | "out", more: NodeJS.ProcessEnv = {}) {
    const twin = `  twin: { class: box, behind: tunnel, address: 127.0.0.1, port: ${sshd.port}, mesh: 10.66.0.1, hostKey: ${sshd.hostKey}, state: ${state} }\n`;
    writeFileSync(
      join(engine.folder, "stacks/t.yaml"),
      `site: t
defaults: 2027
classes: { box: { architecture: amd64 } }
hosts:
  other: { class: box, address: 192.0.2.1, mesh: 10.66.0.2, hostKey: ${sshd.otherKey} }
${state === "out" ? "" : twin}mesh: { kind: wireguard, network: 10.66.0.0/24 }
`,
    );
    const access = { ...sshd.access(), ...(state === "offline" ? { offline: true } : {}) };
    return { ACCESS: JSON.stringify(access), FILES: state === "out" ? "" : "a b", ...more };
  }

  const preview = (variables: NodeJS.ProcessEnv) =>
    engine.run(["preview", "--non-interactive"], variables);

  beforeAll(async () => {
    sshd = await Sshd.start();
    engine = croftProject(PROGRAM, { ...sshd.environment, FOLDER: folder });
    mkdirSync(join(engine.folder, "stacks"));
    await engine.pulumi("stack", "init", "t");
    await engine.up(world("present"));
    expect(readFileSync(file("a"), "utf8")).toBe("one\n");
    await sshd.stop();
  });

  test("stops every run until it is declared offline", async () => {
    const { code, output } = await preview(world("present"));
    expect(code).not.toBe(0);
    expect(output).toContain('declare it "state: offline" in the inventory');
  });

  test("is not read once it is declared offline: the preview works, is empty, and says so once", async () => {
    const offline = world("offline");
    const { code, output } = await preview(offline);
    expect(code).toBe(0);
    const said = "twin: declared offline, so not read; showing the last known state";
    // Resources repeat it while they run, but the final output has it once.
    expect(output.split("Diagnostics:")[1]?.split(said)).toHaveLength(2);
    expect(await engine.preview(offline)).toEqual([]);
    expect(await engine.up(offline)).toContain(said);
  });

  test("gets changes of its declaration only after it is back, and then they show", async () => {
    const later = { CONTENT: "two\n" };
    expect(await engine.preview(world("offline", later))).toEqual([]);
    await engine.up(world("offline", later));
    await sshd.start();
    const shown = await engine.preview(world("present", later));
    expect(shown.sort((step, two) => (step.name < two.name ? -1 : 1))).toEqual([
      { op: "update", name: "a", fields: ["content"] },
      { op: "update", name: "b", fields: ["content"] },
    ]);
    await engine.up(world("present", later));
    expect(readFileSync(file("b"), "utf8")).toBe("two\n");
    expect(await engine.preview(world("present", later))).toEqual([]);
    await sshd.stop();
  });

  // Broken by: a preview that promises what the run cannot do.
  test("can get nothing new, and the preview says so", async () => {
    const more = world("offline", { FILES: "a b c", CONTENT: "two\n" });
    const { code, output } = await preview(more);
    expect(code).not.toBe(0);
    expect(output).toContain(
      `twin is declared "state: offline" in the inventory, so this must wait: write ${file("c")} on twin`,
    );
    expect((await engine.run(["up", "--yes", "--skip-preview"], more)).code).not.toBe(0);
    expect(await engine.preview(world("offline"))).toEqual([]);
  });

  test("does not stop an update of Croft, and gets what that adds when it is back", async () => {
    const more = { FILES: "a b late", CONTENT: "two\n" };
    expect(await engine.up(world("offline", more))).toContain(
      "gets its new resources once it is back",
    );
    expect(await engine.preview(world("offline", more))).toEqual([]);
    await sshd.start();
    await engine.up(world("present", more));
    expect(readFileSync(file("late"), "utf8")).toBe("two\n");
    await engine.up(world("present"));
    await sshd.stop();
  });

  // Broken by: dropping a resource from the state, whose object then nobody knows when the host is
  // back.
  test("keeps all its resources while it is in the inventory", async () => {
    const less = world("offline", { FILES: "a" });
    const { code, output } = await engine.run(["up", "--yes", "--skip-preview"], less);
    expect(code).not.toBe(0);
    expect(output).toMatch(/twin is declared "state: offline" .* so this must wait: remove .*\/b/);
    expect(engine.stateText()).toContain(file("b"));
  });

  test("loses its resources when it leaves the inventory, with a warning", async () => {
    const output = await engine.up(world("out"));
    expect(output).toContain(
      "twin: removed from the inventory while offline; what Croft created there stays",
    );
    expect(existsSync(file("a"))).toBe(true);
    expect(await engine.preview(world("out"))).toEqual([]);
    expect(await engine.state()).not.toContain(file("a"));
  });
});
