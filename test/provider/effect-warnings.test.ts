/**
 * Which steps of a kind the real engine warns of. The kind is made up, and needs no host. The
 * site's own resources are in test/lab/preview/plain-previews.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { croftProject, type EngineProject } from "../support/engine-project";
import { has } from "../support/prerequisites";

const PLUGIN = `#!${process.execPath}
const compiled = (path) => require(${JSON.stringify(resolve("dist"))} + "/" + path);
const kind = {
  type: "croft:test:Disk",
  onChange: { label: "replace", ports: "silent" },
  id: ({ label }) => label,
  describe({ op, name, inputs: { label, ports }, live }) {
    if (ports.includes(0)) throw new Error("no such port");
    const subject = { host: name };
    if (op === "delete") return { subject, verb: "wipe", object: label, effect: "destroys" };
    const opened = ports.filter((port) => !live?.ports.includes(port));
    return [
      { verb: op, object: label },
      ...opened.map((port) => ({ subject, verb: "open", object: "port " + port, effect: "exposes" })),
    ];
  },
  read: async (reader, inputs) => ({ inputs }),
  create: async () => {},
  update: async () => {},
  delete: async () => {},
};
const kinds = new Map([[kind.type, kind]]);
const load = async () =>
  compiled("provider/effect-warnings").withEffectWarnings(compiled("provider/server").croftHandlers(kinds), kinds, () => kind);
compiled("provider/grpc/serve").serve(compiled("provider/grpc/late-handlers").lateHandlers("0.1.0", load));
`;

const PROGRAM = `
const pulumi = require("@pulumi/pulumi");
const effects = new (compiled("components/site/effect-warnings").EffectWarnings)({ releases: [] });
const parent = new pulumi.ComponentResource("croft:index:Datacentre", "home", {}, { transformations: [effects.watch] });
const { exposure = {}, ...disks } = JSON.parse(process.env.SITE);
for (const [name, inputs] of Object.entries(disks))
  new pulumi.CustomResource("croft:test:Disk", name, inputs, { parent, retainOnDelete: name === "kept" });
parent.registerOutputs({ exposure: effects.finish(parent, exposure) });
`;

const disk = (label: string, ...ports: number[]) => ({ label, ports });
const opening = { purpose: "SSH", login: true };
const site = {
  one: disk("a", 22),
  two: disk("b"),
  kept: disk("c"),
  exposure: { "edge:22/tcp": opening },
};

const warningsIn = (output: string) =>
  [...output.matchAll(/^ *warning: (.*)/gm)].map(([, text]) => text).sort();

describe.runIf(has("engine"))("a plain preview", { timeout: 120_000 }, () => {
  let folder: string;
  let engine: EngineProject;
  let first: string;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "croft-effects-"));
    writeFileSync(join(folder, "pulumi-resource-croft"), PLUGIN, { mode: 0o755 });
    engine = croftProject(PROGRAM, {}, folder);
    await engine.pulumi("stack", "init", "t");
    first = await engine.up({ SITE: JSON.stringify(site) });
  }, 120_000);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  async function warnings(edits: object, ...options: string[]) {
    const SITE = JSON.stringify({ ...site, ...edits });
    const { code, output } = await engine.run(["preview", "--diff", ...options], { SITE });
    expect(code, output).toBe(0);
    return warningsIn(output);
  }

  const exposure = { ...site.exposure, "edge:23/tcp": opening };
  const edits = { one: disk("a", 22, 80), two: undefined, kept: undefined, exposure };

  test("of an unchanged site has no warning, although its first run had", async () => {
    expect(warningsIn(first.split("Diagnostics:")[1]!)).toEqual([
      "EXPOSES: open edge:22/tcp to the internet, for SSH",
      "EXPOSES: open port 22 (host one)",
    ]);
    expect(await warnings({})).toEqual([]);
  });

  test("warns of a silent input, a new opening and a deletion, but not of what is retained", async () =>
    expect(await warnings(edits)).toEqual([
      "DESTROYS DATA: wipe b (host two)",
      "EXPOSES: open edge:23/tcp to the internet, for SSH",
      "EXPOSES: open port 80 (host one)",
    ]));

  test("warns only of what `--target` and `--exclude` leave in the run", async () => {
    expect(await warnings(edits, "--target", "**::two")).toEqual([
      "DESTROYS DATA: wipe b (host two)",
    ]);
    expect(await warnings({ ...edits, exposure: {} }, "--exclude", "**::two")).toEqual([
      "EXPOSES: open port 80 (host one)",
    ]);
  });

  // Broken by: taking the second Check of a replacement for a new resource, which would open port
  // 22.
  test("warns once of a replacement, also if an option forces it", async () => {
    const wiping = ["DESTROYS DATA: wipe a (host one)"];
    expect(await warnings({ one: disk("new", 22) })).toEqual(wiping);
    expect(await warnings({}, "--replace", "**::one")).toEqual(wiping);
  });

  test("goes on if a description fails, and says so", async () =>
    expect(await warnings({ two: disk("b", 0) })).toEqual([
      "Croft cannot tell whether two destroys data or exposes something: Error: no such port",
    ]));

  // Broken by: saving the whole `exposure` in the component's outputs.
  test("warns of an opening that a run with `--target` has left out", async () => {
    const SITE = JSON.stringify({ ...site, exposure });
    const { code, output } = await engine.run(["up", "--yes", "--target", "**::two"], { SITE });
    expect([code, warningsIn(output)]).toEqual([0, []]);
    expect(await warnings({ exposure })).toEqual([
      "EXPOSES: open edge:23/tcp to the internet, for SSH",
    ]);
  });
});
