import { expect, test } from "vitest";
import { parse } from "yaml";
import { statedIn } from "../../artifacts/stated";
import { inventoryData } from "../../inventory/parse";
import { remarksOn, smallSite } from "./support/small-site";

test.each([
  "a: &a [1]\nb: *a\nc: &a 2\nd: *a",
  "a: &a { x: 1, y: 1 }\nb: { x: 2, <<: *a }\nc: { <<: *a, x: 3 }",
  "a: &a { x: 1 }\nb: &b { <<: *a, y: 2 }\nc: &c { x: 3, z: 3 }\nd: { <<: [*b, *c] }",
])("%j means what the library's own expansion means", (text) =>
  expect(inventoryData(text)).toEqual(parse(text, { merge: true })),
);

const shared =
  "x-app: &app\n  image: a:1\n  memory: 2Gi\nreleases:\n  one: *app\n  two: { <<: *app, memory: 3Gi }";

test("a section x-NAME holds anchors, and `lock` sees through them", () => {
  expect(smallSite(shared).releases.map(({ programs }) => programs![0]!.memory)).toEqual([
    "2Gi",
    "3Gi",
  ]);
  expect(statedIn(inventoryData(shared)).releases![0]!.programs).toHaveLength(2);
});

test("a fault has the line of the anchor, and the path of its use", () => {
  expect(() => smallSite(shared.replace("2Gi", "2g"))).toThrow(
    /site.yaml:11:3 releases.one.memory: 2g is not a size; write 2Gi\s*$/,
  );
  expect(
    remarksOn("x-mask: &mask 022\nreleases: { a: { image: a:1, environment: { UMASK: *mask } } }"),
  ).toEqual(["releases.a.environment.UMASK: 022 is read as 22; put it in quotes"]);
});

const chain = (length: number, use: (alias: string) => string) =>
  `x-0: &a0 { k: v }\n${Array.from({ length }, (_, n) => `x-${n + 1}: &a${n + 1} ${use(`*a${n}`)}\n`).join("")}a: *a${length}`;

test.each([
  ["a cycle", "a: &a [*a, *a]", "is inside its own anchor"],
  ["a cycle of merges", "a: &a { <<: *a }", "is inside its own anchor"],
  ["a billion values", chain(30, (alias) => `[${alias}, ${alias}]`), "aliases repeat more than"],
  [
    "a billion merges",
    chain(30, (alias) => `{ <<: [${alias}, ${alias}] }`),
    "aliases repeat more than",
  ],
  ["a long chain", chain(5000, (alias) => `{ <<: ${alias} }`), "levels deep"],
  ["a merge of a scalar", "a: { <<: 1 }", "must be a mapping"],
])("%s is refused", (_, text, reason) => expect(() => inventoryData(text)).toThrow(reason));
