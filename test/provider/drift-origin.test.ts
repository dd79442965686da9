import { describe, expect, test } from "vitest";
import { driftedPaths } from "../../provider/drift-origin";
import { inputs, World } from "./support/world";

describe("the cause of a difference", () => {
  const read = async (live: Record<string, unknown> | undefined) => {
    const world = new World();
    world.live = live;
    await world.provider.read({ ...world.call(), inputs, outputs: {} });
    return world;
  };
  const reported = async (live: Record<string, unknown>, declared: Record<string, unknown>) => {
    const world = await read(live);
    await world.diff({ ...inputs, ...live }, { ...inputs, ...declared });
    await world.diff({ ...inputs, ...live }, { ...inputs, ...declared });
    return world.said;
  };
  const drifted = "info: the machine has drifted: size";
  const redeclared = "info: the declaration has changed: size";

  test.each<[string, Record<string, unknown>, Record<string, unknown>, string[]]>([
    ["none", {}, {}, []],
    ["drift", { size: 1 }, {}, [drifted]],
    ["another declaration", {}, { size: 3 }, [redeclared]],
    ["both", { size: 1 }, { size: 3 }, [drifted, redeclared]],
    ["both, with the same value", { size: 3 }, { size: 3 }, []],
    ["a replacement", {}, { name: "m" }, ["info: the declaration has changed: name"]],
  ])("%s", async (_, live, declared, expected) => {
    expect(await reported(live, declared)).toEqual(expected);
  });

  test("an input that only serves Croft's bookkeeping is not named", async () => {
    const world = await read({ size: 1 });
    Object.assign(world.kind, { internal: ["size"] });
    await world.diff({ ...inputs, size: 1 }, { ...inputs, name: "m" });
    expect(world.said).toEqual(["info: the declaration has changed: name"]);
  });

  // Broken by: staying silent once anything was reported, since the engine first asks about the
  // inputs in the state.
  test("both, if asked in the engine's order", async () => {
    const world = await read({ size: 1 });
    await world.diff({ ...inputs, size: 1 }, inputs);
    await world.diff({ ...inputs, size: 1 }, { ...inputs, name: "m" });
    expect(world.said).toEqual([drifted, "info: the declaration has changed: name"]);
  });

  // Broken by: taking a state from before this input existed for that of an unfinished run.
  test("drift, in an input that a later version of the kind has added", async () => {
    const world = new World();
    const { size, ...former } = inputs;
    const made = await world.provider.create({ ...world.call(), inputs: former, preview: false });
    world.said.length = 0;
    world.live = { size };
    const first = await world.provider.read({
      ...world.call(),
      inputs: former,
      outputs: made.outputs,
    });
    // The engine's own question, about the inputs in the state.
    await world.diff({ ...former, size }, former);
    await world.diff({ ...former, size }, inputs);
    expect(world.said).toEqual([]);
    world.live = { size: 1 };
    await world.provider.read({ ...world.call(), inputs, outputs: first!.outputs });
    await world.diff({ ...inputs, size: 1 }, inputs);
    expect(world.said).toEqual([drifted]);
  });

  // Broken by: taking what an unfinished run left in the state for what was once declared.
  test.each([
    ["drift, if the declaration is the one that was last applied", inputs, drifted],
    [
      "unknown, if the declaration has changed too",
      { ...inputs, size: 4 },
      "info: left over from an unfinished run: size",
    ],
  ])("after a run that has left the drift in the state: %s", async (_, declared, expected) => {
    const world = new World();
    const made = await world.provider.create({ ...world.call(), inputs, preview: false });
    world.said.length = 0;
    world.live = { size: 1 };
    const stored = { ...inputs, size: 1 };
    await world.provider.read({ ...world.call(), inputs: stored, outputs: made.outputs });
    // The engine's own question, about the inputs in the state.
    await world.diff({ ...inputs, size: 3 }, stored);
    expect(world.said).toEqual([]);
    await world.diff(stored, declared);
    expect(world.said).toEqual([expected]);
  });

  // Broken by: blaming the machine for the part that a failed step has applied.
  test("an unfinished run, if a step of this resource has failed half-way", async () => {
    const world = new World();
    world.live = { size: 1 };
    const stored = { ...inputs, size: 1 };
    await world.provider.read({ ...world.call(), inputs: stored, outputs: { applied: "" } });
    await world.diff(stored, stored);
    await world.diff(stored, inputs);
    expect(world.said).toEqual(["info: left over from an unfinished run: size"]);
  });

  test("drift, recognised by the digest of what was applied", async () => {
    const world = new World();
    const made = await world.provider.create({ ...world.call(), inputs, preview: false });
    world.said.length = 0;
    world.live = { size: 1 };
    await world.provider.read({ ...world.call(), inputs, outputs: made.outputs });
    await world.diff({ ...inputs, size: 1 }, inputs);
    expect(world.said).toEqual([drifted]);
  });

  test("parts of one property have separate causes", async () => {
    const world = new World();
    const applied = { ...inputs, size: { a: 1, b: 2 } };
    world.live = { size: { b: 2 } };
    await world.provider.read({ ...world.call(), inputs: applied, outputs: {} });
    await world.diff({ ...inputs, size: { b: 2 } }, { ...inputs, size: { a: 1, b: 2, c: 3 } });
    expect(world.said).toEqual([
      "info: the machine has drifted: size.a",
      "info: the declaration has changed: size.c",
    ]);
  });

  test("an object that is missing on the machine", async () => {
    expect((await read(undefined)).said).toEqual(["info: missing on the machine"]);
  });

  test("nothing is reported if nothing was read", async () => {
    const world = new World();
    await world.diff({ ...inputs, size: 1 }, inputs);
    expect(world.said).toEqual([]);
  });
});

test.each([
  ["the machine has drifted: content, mode\n", ["content", "mode"]],
  ["left over from an unfinished run: content", ["content"]],
  ["the declaration has changed: content", []],
])("the drifted paths of %j", (message, paths) => expect(driftedPaths(message)).toEqual(paths));
