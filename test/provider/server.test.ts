import { describe, expect, test } from "vitest";
import { appliedDigest } from "../../provider/drift-origin";
import type { ProviderHandlers } from "../../provider/grpc/handlers";
import { InitFailedError } from "../../provider/grpc/init-failed-error";
import { UNKNOWN } from "../../provider/grpc/sentinels";
import type { AnyKind } from "../../provider/kinds/registry";
import { croftHandlers } from "../../provider/server";
import { SilentError } from "../../provider/silence";
import { OfflineError } from "../../provider/ssh/errors";
import { access, inputs, World } from "./support/world";

// Rules for all kinds, tested with one that needs no host. What needs hosts is in engine.test.ts.

describe("Check", () => {
  test.each<[string, Record<string, unknown>, string[]]>([
    ["valid", inputs, []],
    ["a rule of the kind", { ...inputs, size: 13 }, ["size: 13 is no size"]],
    ["an unknown value is not judged", { ...inputs, size: UNKNOWN }, []],
    [
      "all faults at once",
      { access: { ...access, port: 65536, hostKey: "x" }, sise: 2, size: 2 },
      [
        "sise: croft:test:Thing has no such input",
        "name: is required",
        "access.port: must be a port, 1 to 65535",
        'access.hostKey: "x" is not a public host key like "ssh-ed25519 AAAA..."',
      ],
    ],
    ["the last port", { ...inputs, access: { ...access, port: 65535 } }, []],
  ])("%s", async (_, news, expected) => {
    expect(await new World().check(news)).toEqual(expected);
  });
});

test("Diff compares live inputs with declared ones", async () => {
  const world = new World();
  expect(await world.diff(inputs, inputs)).toEqual([]);
  expect(await world.diff({ ...inputs, size: 1 }, inputs)).toEqual([["size", "update"]]);
  expect(await world.diff({ ...inputs, name: "m" }, inputs)).toEqual([["name", "update-replace"]]);
});

// Broken by: trusting a read that knew only the state's inputs, among which a failed run has left
// out what was missing then.
test("what was missing when a run failed, and is there by now, is no difference", async () => {
  const world = new World();
  const machine: Record<string, number> = { a: 1 };
  const kind: AnyKind = {
    ...world.kind,
    read: async (_, declared) => {
      const sought = Object.keys(declared["size"] as object).filter((key) => key in machine);
      const size = Object.fromEntries(sought.map((key) => [key, machine[key]]));
      return { inputs: { ...declared, size } };
    },
  };
  const provider = croftHandlers(new Map([[kind.type, kind]]));
  const call = { ...world.call(), olds: {}, ignoreChanges: [] };
  const complete = { ...inputs, size: { a: 1, b: 2 } };
  const { outputs } = await provider.create({ ...call, inputs: complete, preview: false });
  const left = { ...inputs, size: { a: 1 } };
  const preview = async () => {
    const { inputs: oldInputs } = (await provider.read({ ...call, inputs: left, outputs }))!;
    return [...(await provider.diff({ ...call, oldInputs, news: complete })).diffs];
  };
  expect(await preview()).toEqual([["size.b", "add"]]);
  machine["b"] = 2;
  expect(await preview()).toEqual([]);
});

// Broken by: using the program's value, which is empty, instead of what the last read has kept.
test("what a read keeps for the next one survives Check, and is never a difference", async () => {
  const world = new World();
  const onChange = { ...world.kind.onChange, note: "kept" } as const;
  const kind = { ...world.kind, onChange };
  const provider = croftHandlers(new Map([[kind.type, kind]])) as Required<ProviderHandlers>;
  const [first, noted] = [
    { ...inputs, note: {} },
    { ...inputs, note: { a: "1" } },
  ];
  const checked = (olds: object, news: object) =>
    provider.check({
      ...world.call(),
      olds: { ...olds },
      news: { ...news },
      randomSeed: new Uint8Array(),
    });
  expect(await checked(noted, first)).toEqual({ inputs: noted, failures: [] });
  expect(await checked({}, first)).toEqual({ inputs: first, failures: [] });
  expect(await checked({ ...noted, size: 9 }, first)).toEqual({ inputs: noted, failures: [] });
  const compared = { ...world.call(), olds: {}, oldInputs: noted, news: first, ignoreChanges: [] };
  expect([...(await provider.diff(compared)).diffs]).toEqual([]);
  expect(appliedDigest(onChange, noted)).toBe(appliedDigest(onChange, first));
});

// Broken by: comparing an input that the kind no longer has, or including it in the digest of what
// was applied.
test("a silent input of a former version is never a difference", async () => {
  const world = new World();
  const former = { ...inputs, retries: 9 };
  expect(await world.diff(former, inputs)).toEqual([]);
  expect(appliedDigest(world.kind.onChange, former)).toBe(
    appliedDigest(world.kind.onChange, inputs),
  );
  world.live = { size: 2 };
  const read = await world.provider.read({ ...world.call(), inputs: former, outputs: {} });
  expect(read?.inputs).toEqual({ ...former, size: 2 });
});

// Broken by: using only the outputs of the read. One that is unknown at the moment would be a
// difference elsewhere.
test("an output that a read does not return stays as it was", async () => {
  const world = new World();
  world.live = inputs;
  const read = await world.provider.read({ ...world.call(), inputs, outputs: { said: "before" } });
  expect(read?.outputs).toMatchObject({ said: "before", serial: 7 });
});

test("an offline host shows no difference, since nothing could be done about it", async () => {
  const offline = { ...inputs, size: 3, access: { ...access, offline: true } };
  expect(await new World().diff(inputs, offline)).toEqual([]);
});

// Broken by: changing what else is declared for it, or showing a difference that only its return
// can close.
test("a host that is declared stopped can only be switched", async () => {
  const world = new World();
  const stopped = { ...inputs, size: 3, access: { ...access, offline: true, stopped: true } };
  expect(await world.diff(inputs, stopped)).toEqual([]);
  Object.assign(world.kind, { standing: "size" });
  expect(await world.diff(inputs, stopped)).toEqual([["size", "update"]]);
  const offline = { ...stopped.access, stopped: false };
  expect(await world.diff(inputs, { ...stopped, access: offline })).toEqual([]);
});

test("Read returns live inputs and outputs, and nothing for a missing object", async () => {
  const world = new World();
  const call = { ...world.call(), inputs, outputs: { serial: 1 } };
  expect(await world.provider.read(call)).toBeUndefined();
  world.live = { size: 9 };
  expect(await world.provider.read(call)).toEqual({
    id: "id of n",
    inputs: { ...inputs, size: 9 },
    outputs: { serial: 7, applied: appliedDigest(world.kind.onChange, inputs) },
    refreshBeforeUpdate: true,
  });
});

// Broken by: reading it anyway, which ends in a programming error, or deleting what its successor
// manages.
test("a resource of another version of Croft is dropped from the state, its object left alone", async () => {
  const world = new World();
  world.live = { size: 9 };
  const said =
    "warning: from another version of Croft: dropped from the state, and adopted again if declared";
  const former = { ...world.call(), type: "croft:test:Former", inputs, outputs: {} };
  expect(await world.provider.read(former)).toBeUndefined();
  expect(world.said).toEqual([said]);
});

// Broken by: failing the read, which ends the run before it has repaired what keeps them silent.
test("a silent object keeps its last known state, and that is reported once", async () => {
  const world = new World();
  world.failRead = new SilentError("the monitors do not answer");
  const reading = { ...world.call(), inputs, outputs: { serial: 7 } };
  for (let row = 1; row <= 2; row++)
    expect(await world.provider.read(reading)).toMatchObject({ inputs, outputs: { serial: 7 } });
  expect(world.said).toEqual(["warning: the monitors do not answer; showing the last known state"]);
});

test("what a read warns of is reported once, and changes nothing", async () => {
  const world = new World();
  world.live = { size: 2 };
  world.warnings = ["a: its clock is slow"];
  const call = { ...world.call(), inputs, outputs: {} };
  for (let row = 1; row <= 2; row++)
    expect(await world.provider.read(call)).toMatchObject({ inputs });
  expect(world.said).toEqual(["warning: a: its clock is slow"]);
});

test("Read of an offline host returns the last known state, and reports that once", async () => {
  const world = new World();
  world.failRead = new OfflineError(["a"]);
  const call = { ...world.call(), inputs, outputs: { serial: 1 } };
  expect(await world.provider.read(call)).toMatchObject({ inputs, outputs: { serial: 1 } });
  await world.provider.read(call);
  expect(world.said).toEqual([
    "warning: a: declared offline, so not read; showing the last known state",
  ]);
});

test("Create reports what it does, and asks for refreshes from now on", async () => {
  const world = new World();
  expect(await world.provider.create({ ...world.call(), inputs, preview: false })).toEqual({
    id: "id of n",
    outputs: { serial: 7, applied: appliedDigest(world.kind.onChange, inputs) },
    refreshBeforeUpdate: true,
  });
  expect(world.said).toEqual(["create n"]);
});

test("a create that fails halfway returns what a read then finds", async () => {
  const world = new World();
  world.fail = new Error("the disk is full");
  const creating = world.provider.create({ ...world.call(), inputs, preview: false });
  const error = await Promise.resolve(creating).catch((caught: unknown) => caught);
  expect(error).toBeInstanceOf(InitFailedError);
  expect((error as InitFailedError).details).toEqual({
    id: "id of n",
    inputs: { ...inputs, size: 1 },
    outputs: { serial: 7, applied: "" },
    reasons: ["the disk is full"],
    refreshBeforeUpdate: true,
  });
});

test("a create that made nothing, or whose result cannot be read, fails plainly", async () => {
  const world = new World();
  const call = { ...world.call(), inputs, preview: false };
  world.fail = new Error("the disk is full");
  world.failRead = new Error("and now the host is gone");
  await expect(world.provider.create(call)).rejects.toThrow(/^the disk is full$/);
  await expect(world.provider.create(call)).rejects.not.toBeInstanceOf(InitFailedError);
});

test("Update gets the names of changed inputs, and none if a failed step is repeated", async () => {
  const world = new World();
  const call = { ...world.call(), olds: {}, preview: false, ignoreChanges: [] };
  await world.provider.update({ ...call, oldInputs: { ...inputs, size: 1 }, news: inputs });
  await world.provider.update({ ...call, oldInputs: inputs, news: inputs });
  expect(world.changed).toEqual([["size"], []]);
});

test("an unknown kind is an error that lists the existing ones", async () => {
  const { provider } = new World();
  const call = { ...new World().call(), type: "croft:test:Thong" };
  await expect(
    provider.check({ ...call, olds: {}, news: {}, randomSeed: new Uint8Array() }),
  ).rejects.toThrow("this provider has no croft:test:Thong; it has croft:test:Thing");
});
