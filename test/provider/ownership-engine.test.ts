/**
 * The owner of a host and the record of its last run, under the real engine and on two real SSH
 * servers. The provider's Machine neither checks nor prepares this machine. Each test continues
 * where the one before has ended. Not proved here: the backup after a run, and hosts of an older
 * Croft.
 */
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join, resolve } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import type { RunRecord } from "../../provider/ownership/record";
import { croftProject, type EngineProject } from "../support/engine-project";
import { has } from "../support/prerequisites";
import { Sshd } from "./support/sshd";

const PLUGIN = `#!${process.execPath}
const compiled = (path) => require(${JSON.stringify(resolve("dist"))} + "/" + path);
const { kind } = compiled("components/host/kinds/machine/kind");
const machine = {
  ...kind,
  refuse: () => [],
  read: async (reader, inputs) => ({ ...(await kind.read(reader, inputs)), inputs }),
  async create(session, { access }) {
    if (process.env.HANGING === access.host) await new Promise((resolve) => setTimeout(resolve, 60_000));
  },
  update: () => Promise.reject(new Error("a step fails")),
  async delete() {
    await new Promise((resolve) => setTimeout(resolve, Number(process.env.DELETION_SECONDS ?? 0) * 1000));
    require("node:fs").writeFileSync("deleted-at", new Date().toISOString());
  },
};
const kinds = [machine, compiled("provider/kinds/file/kind").kind];
const load = async () => compiled("provider/server").croftHandlers(new Map(kinds.map((one) => [one.type, one])));
compiled("provider/grpc/serve").serve(compiled("provider/grpc/late-handlers").lateHandlers("0.1.0", load));
`;
const PROGRAM = `
const stack = require("@pulumi/pulumi").getStack();
const { Machine } = compiled("components/host/kinds/machine/resource");
const { File } = compiled("provider/kinds/file/resource");
const site = compiled("inventory/load").loadSite(compiled("components/layers").layers, { inventory: "stacks/" + stack + ".yaml" });
const { FAILING, CONTENT = "" } = process.env;
for (const host of site.hosts) {
  const access = compiled("provider/access").accessOf(host);
  const machine = new Machine(host.name, {
    access, hostname: host.name, architecture: "amd64", disks: [], power: "on", switching: {},
    minimumMemoryMiB: FAILING === host.name ? 2 : 1, demand: { cpus: 1, freeGiB: 0 },
  });
  new File(host.name + "-key", { access, path: "/var/lib/key", content: stack + CONTENT }, { dependsOn: machine });
}
compiled("program/state-backup").backUpAfterRun(site);
`;
const UP = ["up", "--yes", "--skip-preview"];

describe.runIf(has("sshd", "engine"))("a host's owner", { timeout: 480_000 }, () => {
  let engine: EngineProject;
  const servers: Record<string, Sshd> = {};
  beforeAll(async () => {
    const sshd = await Sshd.start({ owns: "/var/lib" });
    Object.assign(servers, {
      one: sshd,
      two: await Sshd.start({ owns: "/var/lib", userOf: sshd }),
    });
    writeFileSync(join(sshd.folder, "pulumi-resource-croft"), PLUGIN, { mode: 0o755 });
    engine = croftProject(PROGRAM, sshd.environment, sshd.folder);
    mkdirSync(join(engine.folder, "stacks"));
    for (const stack of ["copy", "home"]) await engine.pulumi("stack", "init", stack);
  });

  function declare(stack: string, ...names: string[]): void {
    const hosts = names.map((name) => {
      const { port, hostKey } = servers[name]!;
      const last = name === "one" ? 1 : 2;
      const addresses = { address: `192.168.1.${last}`, mesh: `10.66.0.${last}`, ssh: "127.0.0.1" };
      return [name, { class: "box", ...addresses, port, hostKey }] as const;
    });
    const inventory = {
      site: "home",
      defaults: 2027,
      classes: { box: { architecture: "amd64" } },
      hosts: Object.fromEntries(hosts),
      mesh: { kind: "wireguard", network: "10.66.0.0/24" },
    };
    writeFileSync(join(engine.folder, `stacks/${stack}.yaml`), stringify(inventory));
  }
  const pathOn = (host: string, path: string) => join(servers[host]!.folder, "own", path);
  const recordOf = (host: string) => pathOn(host, "croft/last-run.json");
  const textAt = (path: string) => (existsSync(path) ? readFileSync(path, "utf8") : undefined);
  const keys = () => ["one", "two"].map((host) => textAt(pathOn(host, "key")));
  const recorded = (host: string) => JSON.parse(textAt(recordOf(host))!) as RunRecord;
  const lastRun = () => recorded("one").startedAt;
  const ofCopy = (args: readonly string[], variables = {}) =>
    engine.run([...args, "--stack", "copy"], variables);
  const save = (file: string) => engine.pulumi("stack", "export", "--file", file);
  const restore = (file: string) => engine.pulumi("stack", "import", "--file", file);
  const warning = async () => /this state is older.*/.exec(await engine.pulumi("preview"))?.[0];

  test("a first run that is killed after it has claimed a host continues", async () => {
    declare("home", "one");
    const run = engine.startUp({ HANGING: "one" });
    await expect.poll(() => textAt(recordOf("one")), { timeout: 100_000 }).toContain("identity");
    process.kill(-run.pid!, "SIGKILL");
    await once(run, "exit");
    await engine.pulumi("cancel", "--yes");
    await engine.up();
    expect(keys()).toEqual(["home", undefined]);
  });

  // Broken by: refusing only the steps of the foreign host.
  test("another stack is refused before it changes even a free host, and its destroy changes nothing", async () => {
    declare("copy", "one", "two");
    const before = textAt(recordOf("one"));
    for (const args of [["preview"], UP]) {
      const { code, output } = await ofCopy(args);
      expect(code, output).not.toBe(0);
      expect(output).toContain(
        `one belongs to the stack home of ${engine.folder}, which last ran at ${lastRun().slice(0, 19).replace("T", " ")} UTC on ${hostname()}.`,
      );
    }
    expect((await ofCopy(["destroy", "--yes", "--skip-preview"])).code).toBe(0);
    expect([keys(), textAt(recordOf("one")), existsSync(recordOf("two"))]).toEqual([
      ["home", undefined],
      before,
      false,
    ]);
  });

  test("a saved plan applies, and fails after an edit or a drift", async () => {
    const plan = (content: string) =>
      engine.run(["preview", "--save-plan", "plan.json"], { CONTENT: content });
    const apply = async (content: string) =>
      (await engine.run([...UP, "--plan", "plan.json"], { CONTENT: content })).output;
    await plan("1");
    expect(await apply("2")).toContain("violates plan");
    await apply("1");
    expect(keys()[0]).toBe("home1");
    await plan("1");
    writeFileSync(pathOn("one", "key"), "drifted");
    expect(await apply("1")).toContain("violates plan");
    expect(keys()[0]).toBe("drifted");
  });

  test("an older state stays the owner and gets a warning, also after a refresh or a failed run", async () => {
    await engine.up();
    await save("old.json");
    await engine.up({ CONTENT: "new" });
    await save("new.json");
    await restore("old.json");
    const expected = expect.stringContaining(
      `it does not know the last run, at ${lastRun().slice(0, 10)}`,
    );
    expect(await warning()).toEqual(expected);
    await engine.pulumi("refresh", "--yes", "--skip-preview");
    expect((await engine.run(UP, { FAILING: "one" })).code).not.toBe(0);
    expect(await warning()).toEqual(expected);
    await restore("new.json");
    expect(await warning()).toBeUndefined();
  });

  test("a run with the older state ends its warning, and the other state is not told to give way", async () => {
    await restore("old.json");
    await engine.up();
    expect(await engine.up()).not.toContain("is older");
    await restore("new.json");
    expect(await engine.up()).toContain("decide which of the two to keep");
  });

  // Broken by: ending with the program, which the engine kills.
  test.each([
    ["a targeted run, as of a rollback,", ["--target", "**::one-key"], {}],
    ["a failed run", [], { FAILING: "one" }],
  ])("%s is recorded before Pulumi ends, and leaves no warning", async (_, args, variables) => {
    const before = lastRun();
    const { code, output } = await engine.run([...UP, ...args], variables);
    expect(code !== 0, output).toBe("FAILING" in variables);
    expect(lastRun() > before).toBe(true);
    expect(await warning()).toBeUndefined();
  });

  test("a renamed stack stays the owner", async () => {
    declare("house", "one", "two");
    await engine.pulumi("stack", "rename", "house");
    await engine.up();
    expect(keys()).toEqual(["house", "house"]);
    // Broken by: taking the run's own claim of the new host for a run that its state has missed.
    expect(recorded("two").overridden).toBeUndefined();
    expect((await ofCopy(["preview"])).output).toContain("two belongs to the stack house of");
  });

  // Broken by: taking the end of the program's declarations for the end of the run.
  test("a host that leaves the inventory is released, and the run is recorded after that", async () => {
    declare("house", "one");
    await engine.up({ DELETION_SECONDS: "10" });
    expect(recorded("one").stateTime! > textAt(join(engine.folder, "deleted-at"))!).toBe(true);
    declare("copy", "two");
    expect((await ofCopy(UP)).code).toBe(0);
    expect(keys()).toEqual(["house", "copy"]);
  });

  test("the consent that the refusal names takes a host over, and its former stack then only forgets it", async () => {
    declare("copy", "one", "two");
    const [, consent] = /export CROFT_TAKE_OVER=(\S+)/.exec((await ofCopy(UP)).output)!;
    expect((await ofCopy(UP, { CROFT_TAKE_OVER: "one" })).code).not.toBe(0);
    expect((await ofCopy(UP, { CROFT_TAKE_OVER: consent })).code).toBe(0);
    expect(keys()).toEqual(["copy", "copy"]);
    const refused = await engine.run([...UP, "--target", "**::one-key"], {
      CROFT_TAKE_OVER: consent,
    });
    expect(refused.output).toContain("one belongs to the stack copy of");
    await save("displaced.json");
    for (const options of [[], ["--refresh=false"]]) {
      await restore("displaced.json");
      expect(await engine.pulumi("destroy", "--yes", "--skip-preview", ...options)).toContain(
        "so this stack only forgets what it had there",
      );
    }
    expect(keys()).toEqual(["copy", "copy"]);
    expect((await ofCopy(["preview", "--expect-no-changes"])).code).toBe(0);
  });

  test("a destroy only forgets a reinstalled host, and releases the others", async () => {
    rmSync(pathOn("two", "croft"), { recursive: true });
    writeFileSync(pathOn("two", "key"), "of the new installation");
    const { code, output } = await ofCopy(["destroy", "--yes", "--skip-preview"]);
    expect(code, output).toBe(0);
    expect(output).toContain("two has been reinstalled or released");
    expect([keys(), existsSync(recordOf("one"))]).toEqual([
      [undefined, "of the new installation"],
      false,
    ]);
    await engine.up();
    expect(keys()[0]).toBe("house");
  });
});
