/**
 * The tampering matrix is complete: every input of every kind has a case on real hosts, or a reason
 * to have none. What the cases prove is shown where they run, in test/lab.
 */
import { expect, test } from "vitest";
import { loadKinds } from "../../provider/kinds/registry";
import { meshInventory } from "../lab/support/mesh-site";
import { inputsWithoutDrift } from "../lab/support/inputs-without-drift";
import { inputsOf, rounds, row, type Tampering } from "../lab/support/tampering";
import { allTamperings, tamperings } from "../lab/support/tamperings";
import { tincTamperings } from "../lab/support/tamperings/tinc";
import { workerTamperings } from "../lab/support/tamperings/worker";
import { type Document, documentOf, labWithWorker, recordingOf } from "../support/stacks";

const tried = new Set(allTamperings.flatMap(inputsOf).map(({ kind, input }) => `${kind} ${input}`));
const still = new Set(
  Object.entries(inputsWithoutDrift).flatMap(([kind, inputs]) =>
    Object.keys(inputs).map((input) => `${kind} ${input}`),
  ),
);
const allInputs = async () =>
  [...(await loadKinds()).values()].flatMap(({ type, onChange }) =>
    Object.keys(onChange).map((input) => `${type} ${input}`),
  );

test("every input of every kind has a case, or a reason to have none", async () => {
  const without = (await allInputs()).filter((input) => !tried.has(input) && !still.has(input));
  expect(without).toEqual([]);
});

test("no input has both a case and a reason to have none", () => {
  expect([...still].filter((input) => tried.has(input))).toEqual([]);
});

test("no case and no reason is about an unknown input", async () => {
  const known = new Set(await allInputs());
  const ours = [...tried, ...still].filter((input) => input.startsWith("croft:"));
  expect(ours.filter((input) => !known.has(input))).toEqual([]);
});

// Broken by: a resource with another kind or name, or a download at another position in its list.
test.each<[string, () => Document, readonly Tampering[]]>([
  ["the lab and its worker", labWithWorker, [...tamperings, ...workerTamperings]],
  ["a mesh of tinc", () => documentOf(meshInventory({ kind: "tinc" })), tincTamperings],
])("every case is about resources of %s", async (_, document, cases) => {
  const { resources } = await recordingOf(document());
  const inputs = new Map(
    resources.map((resource) => [`${resource.type} ${resource.name}`, resource.inputs]),
  );
  const rows = cases.flatMap(({ command, rows }) => rows.map((row) => ({ ...row, command })));
  const unknown = rows.filter(({ kind, name }) => !inputs.has(`${kind} ${name}`));
  expect(unknown).toEqual([]);
  for (const { kind, name, fields, command } of rows) {
    const downloads = (inputs.get(`${kind} ${name}`)?.["downloads"] ?? []) as { path: string }[];
    for (const [, place] of fields.join().matchAll(/downloads\[(\d+)\]/g))
      expect(command).toContain(downloads[Number(place)]?.path);
  }
});

test("every input whose differences are never shown has a reason to have no case", async () => {
  const silent = [...(await loadKinds()).values()].flatMap(({ type, onChange }) =>
    Object.entries(onChange).flatMap(([name, action]) =>
      action === "silent" || action === "kept" ? [`${type} ${name}`] : [],
    ),
  );
  expect(silent.filter((input) => !still.has(input))).toEqual([]);
});

test("there are at least 60 cases on the lab's own hosts, and no two titles are equal", () => {
  expect(tamperings.length).toBeGreaterThanOrEqual(60);
  const titles = allTamperings.map(({ title }) => title);
  expect(titles.filter((title, i) => titles.indexOf(title) !== i)).toEqual([]);
});

const tampering = (name: string, more: Partial<Tampering> = {}): Tampering => ({
  title: name,
  host: "h",
  command: "true",
  rows: [row("k", name, "f")],
  ...more,
});

test("a round holds only cases that do not hide each other", () => {
  const names = (cases: readonly Tampering[]) =>
    rounds(cases).map((round) => round.map(({ title }) => title));
  expect(names([tampering("a"), tampering("b")])).toEqual([["a", "b"]]);
  expect(names([tampering("a"), tampering("a")])).toEqual([["a"], ["a"]]);
  expect(
    names([tampering("a", { stops: "x" }), tampering("b", { inside: "x" }), tampering("c")]),
  ).toEqual([["a", "c"], ["b"]]);
  expect(names([tampering("a", { alone: "loud" }), tampering("b")])).toEqual([["a"], ["b"]]);
});

test("rounds contain every case, and each resource only once", () => {
  const made = rounds(tamperings);
  expect(made.flat().length).toBe(tamperings.length);
  for (const round of made) {
    const rows = round.flatMap(({ rows }) => rows.map(({ kind, name }) => `${kind} ${name}`));
    expect(new Set(rows).size).toBe(rows.length);
  }
});
