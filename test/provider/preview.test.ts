import { describe, expect, test } from "vitest";
import { UNKNOWN } from "../../provider/grpc/sentinels";
import type { AnyKind } from "../../provider/kinds/registry";
import { UnreachableError } from "../../provider/ssh/errors";
import { access, inputs, World } from "./support/world";

// What a preview predicts about a step, with a kind that needs no host.

test("a preview of Create or Update changes nothing and promises no output", async () => {
  const world = new World();
  const created = await world.provider.create({ ...world.call(), inputs, preview: true });
  expect(created.outputs).toEqual({});
  const updating = { ...world.call(), olds: { serial: 7 }, oldInputs: inputs, news: inputs };
  await world.provider.update({ ...updating, preview: true, ignoreChanges: [] });
  expect([world.live, world.changed, world.said]).toEqual([undefined, [], []]);
});

test.each<[string, Record<string, unknown> | undefined, Record<string, unknown>, string[]]>([
  ["nothing exists", undefined, {}, []],
  [
    "it exists as declared",
    { size: 2 },
    {},
    ["info: id of n already exists as declared: will be adopted unchanged"],
  ],
  [
    "it exists with another size",
    { size: 5 },
    {},
    ["info: id of n already exists: will be adopted, changing size"],
  ],
  ["an input is not known yet", { size: 5 }, { size: UNKNOWN }, []],
])("a preview of Create says what it adopts: %s", async (_, live, other, said) => {
  const world = new World();
  world.live = live;
  await world.provider.create({ ...world.call(), inputs: { ...inputs, ...other }, preview: true });
  expect(world.said).toEqual(said);
});

// Broken by: leaving the refusal to the run, after the preview has promised the step.
test("an impossible create is refused, even in the preview", async () => {
  const world = new World();
  world.refusals = ["a has no disk", "a is too small"];
  for (const preview of [true, false])
    await expect(world.provider.create({ ...world.call(), inputs, preview })).rejects.toThrow(
      "cannot create n: a has no disk\na is too small",
    );
  expect([world.live, world.said]).toEqual([undefined, []]);
});

describe("an impossible update", () => {
  const drifted = { ...inputs, size: 1 };
  const refused = async (preview: boolean, news: Record<string, unknown>) => {
    const world = new World();
    world.live = { size: 1 };
    await world.provider.read({ ...world.call(), inputs, outputs: {} });
    world.refusals = ["a has no disk", "a is too small"];
    const call = { ...world.call(), olds: {}, oldInputs: drifted, news, ignoreChanges: [] };
    const failure = await Promise.resolve(world.provider.update({ ...call, preview })).then(
      () => undefined,
      (error: Error) => error.message,
    );
    expect(world.changed).toEqual([]);
    return { failure, said: world.said };
  };
  const failure = "cannot update n: a has no disk\na is too small";

  test("is only a warning in the preview if the machine has drifted", async () => {
    expect(await refused(true, inputs)).toEqual({
      failure: undefined,
      said: [
        "warning: `npx croft up` will refuse this: a has no disk",
        "warning: `npx croft up` will refuse this: a is too small",
      ],
    });
  });

  test("fails the preview if the declaration has changed", async () => {
    expect(await refused(true, { ...inputs, size: 3 })).toEqual({ failure, said: [] });
  });

  test("fails the run in both cases", async () => {
    expect(await refused(false, inputs)).toEqual({ failure, said: [] });
    expect(await refused(false, { ...inputs, size: 3 })).toEqual({ failure, said: [] });
  });
});

test("if a missing object cannot be restored, the preview only warns", async () => {
  const world = new World();
  await world.provider.read({ ...world.call(), inputs, outputs: {} });
  world.refusals = ["a has no disk"];
  await world.provider.create({ ...world.call(), inputs, preview: true });
  expect(world.said).toContain("warning: `npx croft up` will refuse this: a has no disk");
});

test("a preview of Create is silent if a layer below is missing, and fails if the host is unreachable", async () => {
  const world = new World();
  const call = { ...world.call(), inputs, preview: true };
  world.failRead = new Error("there is no cluster to ask");
  await world.provider.create(call);
  expect(world.said).toEqual([]);
  world.failRead = new UnreachableError([{ access, step: "connecting", reason: "no route" }]);
  await expect(world.provider.create(call)).rejects.toThrow("a host is unreachable");
  // Only once: the host's other resources would repeat it.
  await world.provider.create(call);
});

// Broken by: comparing nothing once a single input is unknown, or querying a host about an unknown
// input.
test("with unknown inputs, a kind compares the known ones and reads nothing", async () => {
  const world = new World();
  const refuse: AnyKind["refuse"] = async (reader, { name }) => {
    if (name === "other") return ["it is called n"];
    await reader.probe(access, { text: "true" });
    return ["a host was asked"];
  };
  Object.assign(world.kind, { refuse });
  const preview = (name: string) =>
    world.provider.create({
      ...world.call(),
      inputs: { ...inputs, name, size: UNKNOWN },
      preview: true,
    });
  await expect(preview("other")).rejects.toThrow("cannot create other: it is called n");
  await preview("n");
  expect(world.said).toEqual([]);
});
