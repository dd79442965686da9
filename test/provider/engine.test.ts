import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { croftProject, type EngineProject } from "../support/engine-project";
import { Sshd } from "./support/sshd";
import { has } from "../support/prerequisites";

// The provider under the real engine, on a real SSH server. Not proved here: work on separate
// hosts, which test/lab covers.

const SECRET = "correct-horse-battery-staple";
const PROGRAM = `
const pulumi = require("@pulumi/pulumi");
const { File } = compiled("provider/kinds/file/resource");
const access = JSON.parse(process.env.ACCESS);
const at = (name) => process.env.FOLDER + "/" + name;
const plain = new File("plain", { access, path: at("plain"), content: process.env.CONTENT ?? "one\\ntwo\\n", mode: "0640" });
new File("secret", { access, path: at("secret"), content: pulumi.secret("${SECRET}\\n"), sensitive: true, mode: "0600" }, { dependsOn: plain });
if (process.env.SLOW) {
  new File("slow", { access, path: at("slow"), content: "s\\n", checker: "echo begun >" + at("begun") + "; sleep " + process.env.SLOW }, { dependsOn: plain });
}
if (process.env.CHECKER) {
  const sensitive = process.env.SENSITIVE !== undefined;
  const content = sensitive ? pulumi.secret("${SECRET}\\n") : "c\\n";
  new File("checked", { access, path: at("checked"), content, sensitive, mode: "0600", checker: process.env.CHECKER });
}
`;

describe.runIf(has("sshd", "engine"))(
  "the provider under the real engine",
  { timeout: 240_000 },
  () => {
    const folder = mkdtempSync(join(tmpdir(), "croft-live-"));
    afterAll(() => rmSync(folder, { recursive: true }));
    const trace = join(folder, "trace.jsonl");
    let sshd: Sshd;
    let engine: EngineProject;
    const plain = join(folder, "plain");

    beforeAll(async () => {
      sshd = await Sshd.start();
      engine = croftProject(PROGRAM, {
        ...sshd.environment,
        ACCESS: JSON.stringify(sshd.access()),
        FOLDER: folder,
        CROFT_TRACE: trace,
      });
      expect((await engine.run(["stack", "init", "t"])).output).toContain("Created stack");
    });

    test("the first preview changes nothing, and the first run creates everything", async () => {
      expect((await engine.preview()).map(({ op, name }) => `${op} ${name}`)).toEqual([
        "create scratch-t",
        "create plain",
        "create secret",
      ]);
      expect(existsSync(plain)).toBe(false);
      await engine.up();
      expect(readFileSync(plain, "utf8")).toBe("one\ntwo\n");
      expect(readFileSync(join(folder, "secret"), "utf8")).toBe(`${SECRET}\n`);
    });

    test("a second preview is empty after reading the host in one round trip", async () => {
      rmSync(trace);
      expect(await engine.preview()).toEqual([]);
      const events = readFileSync(trace, "utf8")
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line) as { event: string; operation?: string });
      expect(events.filter(({ event }) => event === "connect")).toHaveLength(1);
      expect(events.filter(({ event }) => event === "trip")).toHaveLength(1);
      const ended = events.filter(({ event }) => event === "end").map(({ operation }) => operation);
      expect(ended).toEqual(["read", "read"]);
    });

    test("drift shows in a plain preview, in the changed field, and is repaired", async () => {
      writeFileSync(plain, "one\nthree\n");
      expect(await engine.preview()).toEqual([
        { op: "update", name: "plain", fields: ["content"] },
      ]);
      const shown = (await engine.run(["preview", "--diff", "--non-interactive"])).output;
      expect(shown).toMatch(/- three/);
      expect(shown).toMatch(/\+ two/);
      chmodSync(plain, 0o600);
      writeFileSync(join(folder, "secret"), "tampered-value\n");
      expect(await engine.preview()).toEqual([
        { op: "update", name: "plain", fields: ["content", "mode"] },
        { op: "update", name: "secret", fields: ["content"] },
      ]);
      await engine.up();
      expect(readFileSync(plain, "utf8")).toBe("one\ntwo\n");
      expect(readFileSync(join(folder, "secret"), "utf8")).toBe(`${SECRET}\n`);
      expect(await engine.preview()).toEqual([]);
    });

    test("a missing file is created again", async () => {
      rmSync(plain);
      expect(await engine.preview()).toMatchObject([{ op: "create", name: "plain" }]);
      await engine.up();
      expect(readFileSync(plain, "utf8")).toBe("one\ntwo\n");
    });

    test("no state ever written contains a secret, or what somebody put in its place", async () => {
      const state = engine.stateText();
      expect(state).toContain("croft:host:File");
      expect(state).not.toContain(SECRET);
      expect(state).not.toContain("tampered-value");
      expect(await engine.state()).not.toContain(SECRET);
    });

    test("another address of the same host is no difference", async () => {
      const access = { ...sshd.access(), address: "localhost" };
      expect(await engine.preview({ ACCESS: JSON.stringify(access) })).toEqual([]);
    });

    test("a failed step is reported for its resource, and repeated by the next run", async () => {
      const failing = await engine.run(["up", "--yes", "--non-interactive"], {
        CHECKER: "echo not today; false",
      });
      expect(failing.code).not.toBe(0);
      expect(failing.output).toContain(`the checker rejected the new ${folder}/checked: not today`);
      await engine.up({ CHECKER: "true" });
      expect(readFileSync(join(folder, "checked"), "utf8")).toBe("c\n");
      await engine.up();
      expect(existsSync(join(folder, "checked"))).toBe(false);
    });

    test("a create that fails halfway keeps its resource, shows the rest as a difference, and leaks no secret", async () => {
      const path = join(folder, "checked");
      writeFileSync(path, `${SECRET}\n`, { mode: 0o644 });
      const failing = await engine.run(["up", "--yes", "--non-interactive", "--skip-preview"], {
        CHECKER: "false",
        SENSITIVE: "1",
      });
      expect(failing.code).not.toBe(0);
      expect(await engine.preview({ CHECKER: "true", SENSITIVE: "1" })).toMatchObject([
        { op: "update", name: "checked" },
      ]);
      await engine.up({ CHECKER: "true", SENSITIVE: "1" });
      expect(await engine.preview({ CHECKER: "true", SENSITIVE: "1" })).toEqual([]);
      expect(engine.stateText()).not.toContain(SECRET);
      await engine.up();
      expect(existsSync(path)).toBe(false);
    });

    test("a killed run's work on the host ends, and the next run completes", async () => {
      const child = engine.startUp({ SLOW: "64.4" });
      for (let i = 0; i < 300 && !existsSync(join(folder, "begun")); i++) {
        await sleep(100);
      }
      expect(existsSync(join(folder, "begun"))).toBe(true);
      child.kill("SIGKILL");
      await engine.run(["cancel", "--yes"]);
      for (let i = 0; i < 100 && running("sleep 64.4"); i++) {
        await sleep(100);
      }
      expect(running("sleep 64.4")).toBe(false);
      expect(existsSync(join(folder, "slow"))).toBe(false);
      await engine.up({ SLOW: "0.1" });
      expect(readFileSync(join(folder, "slow"), "utf8")).toBe("s\n");
    });

    test("an unreachable host is reported once, with address and step", async () => {
      await sshd.stop();
      const { code, output } = await engine.run(["preview", "--non-interactive"]);
      await sshd.start();
      expect(code).not.toBe(0);
      expect(output.split(`twin (root@127.0.0.1:${sshd.port}): connecting: `)).toHaveLength(2);
      // Once for its resource, and once at the end.
      expect(output.match(/unreachable/g)).toHaveLength(2);
    });

    test("destroy removes what was created", async () => {
      const { code } = await engine.run(["destroy", "--yes", "--non-interactive"]);
      expect(code).toBe(0);
      expect([plain, join(folder, "secret"), join(folder, "slow")].filter(existsSync)).toEqual([]);
    });
  },
);

function running(command: string): boolean {
  return execFileSync("ps", ["-eo", "args"], { encoding: "utf8" }).split("\n").includes(command);
}
