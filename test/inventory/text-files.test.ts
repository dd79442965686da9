/** Each kind of the user's YAML files, as people save them and beyond the limits. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { parseLock } from "../../artifacts/lock";
import { readFromDisk, textOf } from "../../commands/import/compose/files";
import { parseFile } from "../../commands/import/compose/parse";
import { layers } from "../../components/layers";
import { withManifestsChart } from "../../components/releases/charts/manifests";
import { loadSite } from "../../inventory/load";
import { chartInventory } from "../support/charts";
import { folderWith } from "../support/contexts";

const inventoryWith = (wiki: object) =>
  stringify(chartInventory({ wiki: { chart: "wiki", ...wiki } }));
const chart = { "wiki/Chart.yaml": "name: wiki" };
const releaseIn = (project: string, inventory: string) =>
  loadSite(layers, { inventory, project }).releases[0]!;

interface Kind {
  readonly kind: string;
  /** The valid beginning of such a file. More keys may follow it. */
  readonly head: string;
  /** Of the project, beside own/file.yaml. */
  readonly files: Record<string, string>;
  read(project: string): unknown;
}

const file = "own/file.yaml";
const kinds: Kind[] = [
  {
    kind: "an inventory",
    head: inventoryWith({}),
    files: chart,
    read: (project) => releaseIn(project, file),
  },
  {
    kind: "a values file",
    head: "",
    files: { ...chart, "site.yaml": inventoryWith({ valuesFiles: [file] }) },
    read: (project) => releaseIn(project, "site.yaml").values,
  },
  {
    kind: "a manifest",
    head: "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n",
    files: { "site.yaml": inventoryWith({ chart: "own" }) },
    read: (project) => withManifestsChart(releaseIn(project, "site.yaml"), project),
  },
  {
    kind: "a Compose file",
    head: "services: { a: { image: a } }\n",
    files: {},
    read: (project) => parseFile(file, textOf(file, readFromDisk(join(project, file))), String),
  },
];

const text = "# A comment\nx-password: grün\n";
const doubling = Array.from(
  { length: 40 },
  (_, level) => `x-${level + 1}: &a${level + 1} [*a${level}, *a${level}]\n`,
);

describe.each(kinds)("$kind", ({ head, files, read }) => {
  function readWith(more: string, encode = (all: string): Buffer => Buffer.from(all)): unknown {
    const project = folderWith({ ...files, [file]: "" });
    writeFileSync(join(project, file), encode(head + more));
    return read(project);
  }

  test.each<[string, (all: string) => Buffer, string]>([
    ["Windows-1252", (all) => Buffer.from(all, "latin1"), "is not text in UTF-8"],
    ["UTF-16", (all) => Buffer.from(`\ufeff${all}`, "utf16le"), "is not text in UTF-8"],
    [
      "UTF-16 with only ASCII and no mark",
      (all) => Buffer.from(all.replace("ü", "u"), "utf16le"),
      "is not text in UTF-8",
    ],
    ["bare CRs", (all) => Buffer.from(all.replaceAll("\n", "\r")), "ends with a bare CR"],
  ])("in %s is refused with that cause, until it is saved as UTF-8", (_, encode, cause) => {
    expect(() => readWith(text, encode)).toThrow(new RegExp(`${file}.*${cause}`));
    expect(readWith(text)).toBeDefined();
  });

  test("as Notepad saves it is read", () =>
    expect(
      readWith(text, (all) => Buffer.from(`\ufeff${all.replaceAll("\n", "\r\n")}`)),
    ).toBeDefined());

  test("with 500 aliases of one anchor is read", () =>
    expect(readWith(`x-a: &a { b: 1 }\nx-list:\n${"  - *a\n".repeat(500)}`)).toBeDefined());

  test.each([
    ["more than 2 MiB", `# ${"x".repeat(2 * 2 ** 20)}\n`, "is larger than 2 MiB"],
    [
      "aliases that double 40 times",
      `x-0: &a0 [1]\n${doubling.join("")}`,
      "aliases repeat more than 2 MiB",
    ],
    ["an anchor that contains itself", "x-a: &a { <<: *a }\n", "inside its own anchor"],
    ["100 levels", `x-a: ${"[".repeat(100)}${"]".repeat(100)}\n`, "more than 64 levels"],
    ["5,000 levels", `x-a: ${"[".repeat(5000)}${"]".repeat(5000)}\n`, "more than 64 levels"],
  ])("with %s is refused by its name", (_, more, cause) =>
    expect(() => readWith(more)).toThrow(new RegExp(`${file}.*${cause}`)),
  );
});

test("a values file keeps its accents, also after a byte order mark", () => {
  const project = folderWith({ ...kinds[1]!.files, [file]: "\ufeffpassword: grün\r\n" });
  expect(kinds[1]!.read(project)).toEqual({ password: "grün" });
});

test("the lock file has the same limit of nesting", () =>
  expect(parseLock("[".repeat(5000)).faults).toMatchObject([
    { reason: expect.stringContaining("more than 64 levels") },
  ]));
