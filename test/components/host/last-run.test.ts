/**
 * The record of the last run, under the real engine and on a real SSH server. The provider's Machine neither checks nor prepares
 * this machine. Each test continues where the one before has ended.
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join, resolve } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { Sshd } from "../../provider/support/sshd";
import { croftProject, type EngineProject } from "../../support/engine-project";
import { has } from "../../support/prerequisites";

const PLUGIN = `#!${process.execPath}
const compiled = (path) => require(${JSON.stringify(resolve("dist"))} + "/" + path);
const { kind } = compiled("components/host/kinds/machine/kind");
const harmless = {
  ...kind,
  refuse: () => [],
  read: async (reader, inputs) => ({ ...(await kind.read(reader, inputs)), inputs }),
  create: async () => ({}),
  update: () => Promise.reject(new Error("a step fails")),
};
const load = async () => compiled("provider/server").croftHandlers(new Map([[kind.type, harmless]]));
compiled("provider/grpc/serve").serve(compiled("provider/grpc/late-handlers").lateHandlers("0.1.0", load));
`;
const PROGRAM = `
const { Machine } = compiled("components/host/kinds/machine/resource");
const { ACCESS, DAY = "28", RELEASES = "wiki", FAILING } = process.env;
const inputs = (name) => ({
  access: JSON.parse(ACCESS), hostname: name, architecture: "amd64", disks: [], power: "on", switching: {},
  minimumMemoryMiB: FAILING === name ? 2 : 1, demand: { cpus: 1, freeGiB: 0 },
});
const run = { startedAt: "2026-12-" + DAY + "T10:00:00.000Z", releases: RELEASES.split(" ") };
const one = new Machine("one", { ...inputs("one"), run });
compiled("provider/saved").reportSaved(one);
new Machine("two", { ...inputs("two"), run: false }, { dependsOn: one });
`;
const UP = ["up", "--yes", "--skip-preview"];

describe.runIf(has("sshd", "engine"))("the last run", { timeout: 240_000 }, () => {
  let engine: EngineProject;
  let record: string;
  beforeAll(async () => {
    const sshd = await Sshd.start({ owns: "/var/lib" });
    record = join(sshd.folder, "own/croft/last-run.json");
    writeFileSync(join(sshd.folder, "pulumi-resource-croft"), PLUGIN, { mode: 0o755 });
    const variables = { ...sshd.environment, ACCESS: JSON.stringify(sshd.access()) };
    engine = croftProject(PROGRAM, variables, sshd.folder);
    await engine.pulumi("stack", "init", "t");
  });

  const save = (file: string) => engine.pulumi("stack", "export", "--file", file);
  const restore = (file: string) => engine.pulumi("stack", "import", "--file", file);
  /** Of a preview, which must be empty. */
  const warning = async () =>
    /this state is older.*/.exec(await engine.pulumi("preview", "--expect-no-changes"))?.[0];

  test("an older state gets a warning with the releases that it lacks, and the newest gets none", async () => {
    await engine.up({ DAY: "10" });
    await save("old.json");
    await engine.up({ DAY: "11", RELEASES: "shop wiki" });
    await save("new.json");
    await restore("old.json");
    expect(await warning()).toBe(
      `this state is older than the site: the last \`npx croft up\` ran at 2026-12-11 10:00:00 UTC on ${hostname()}, but this state is ` +
        "from 2026-12-10 10:00:00 UTC. Releases that only the newer state knows: shop. Update your checkout, and get the newer state " +
        "with `pulumi stack export` there and `pulumi stack import` here. To go on with this state, run `npx croft up`: it may undo " +
        "newer changes, and leaves releases that it does not know running unmanaged (docs/operating.md#an-older-state)",
    );
    await restore("new.json");
    expect(await warning()).toBeUndefined();
  });

  test("a run with the older state ends its warning, and the other state is not told to give way", async () => {
    await restore("old.json");
    await engine.up({ DAY: "12" });
    expect(await engine.up({ DAY: "13" })).not.toContain("is older");
    await restore("new.json");
    expect(await engine.up({ DAY: "14" })).toContain("decide which of the two to keep");
  });

  // Broken by: recording a run whose time does not reach the state.
  test.each([
    ["a targeted run, as of a rollback", ["--target", "**::two"], { DAY: "15" }],
    ["a failed run", [], { DAY: "16", FAILING: "two" }],
    ["a failure of the recording host", ["--continue-on-error"], { DAY: "17", FAILING: "one" }],
  ])("%s leaves no warning", async (_, args, variables) => {
    const { code, output } = await engine.run([...UP, ...args], variables);
    expect(code !== 0, output).toBe("FAILING" in variables);
    expect(await engine.pulumi("preview")).not.toContain("is older");
  });

  test("a record that cannot be written is only a warning", async () => {
    const folder = resolve(record, "..");
    rmSync(folder, { recursive: true });
    writeFileSync(folder, "");
    expect(await engine.up({ DAY: "18" })).toContain("warning: recording this run on twin: ");
    rmSync(folder);
    mkdirSync(folder);
  });

  test("a damaged record is ignored, and `destroy` removes it", async () => {
    writeFileSync(record, '{"startedAt":"2027"}');
    expect(await warning()).toBeUndefined();
    await engine.pulumi("destroy", "--yes", "--skip-preview");
    expect(existsSync(record)).toBe(false);
  });
});
