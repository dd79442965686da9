import { expect, test } from "vitest";
import { addedValues, descriptionOf } from "#components/releases/kinds/release-objects/revision";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";

const declared = { greeting: "hello", global: { chartDigest: "ab" }, tags: ["a"] };

const revision = (description: string, config?: Record<string, unknown>): StoredRelease => ({
  name: "hi",
  namespace: "web",
  version: 7,
  info: { status: "deployed", description },
  chart: { metadata: { name: "hello", version: "1.0.0" } },
  ...(config === undefined ? {} : { config }),
  manifest: "",
});

// Broken by: a new description for each read, which would be a difference in every preview.
test("the first revision is Croft's, and revisions of Croft's keep their description", () => {
  expect(descriptionOf(undefined, declared)).toBe("Croft");
  for (const text of ["Croft", "Croft, instead of revision 3"])
    expect(descriptionOf(revision(text, declared), declared)).toBe(text);
});

test.each([
  ["Upgrade complete", declared],
  ["Rollback to 2", declared],
  ["Croft", { ...declared, greeting: "hello", evil: 1 }],
])("a revision described as %j is somebody else's with the values %j", (text, config) =>
  expect(descriptionOf(revision(text, config), declared)).toBe("Croft, instead of revision 7"),
);

test.each<[Record<string, unknown> | undefined, string[]]>([
  [undefined, []],
  [declared, []],
  // Changed or missing values are a difference of the release itself.
  [{ greeting: "evil", tags: ["a", "b"] }, []],
  [{ global: "none" }, []],
  [{ greeting: { loud: true } }, []],
  [
    { ...declared, evil: 1, more: { deep: { a: 1, b: null } }, nothing: {} },
    ["values.evil", "values.more.deep.a", "values.more.deep.b", "values.nothing"],
  ],
  [{ global: { chartDigest: "ab", evil: [1] } }, ["values.global.evil"]],
  [{ "node.kubernetes.io/role": "x" }, ['values["node.kubernetes.io/role"]']],
])("of the values %j, these are undeclared: %j", (config, paths) =>
  expect(addedValues(revision("", config), declared)).toEqual(
    Object.fromEntries(paths.map((path) => [path, "undeclared"])),
  ),
);
