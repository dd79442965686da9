/** Imports of types and `import()` count too. Circles within one folder are not looked for. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { needs } from "../support/prerequisites";

needs("git");

const root = join(__dirname, "../..");

type Imports = ReadonlyMap<string, readonly string[]>;

function importsOf(file: string): string[] {
  const text = readFileSync(join(root, file), "utf8");
  const found = text.matchAll(/\b(?:from |import[ (]\s*)"([.#][^"]*?)(?:\.js)?"/g);
  return [...found].map(([, path]) => {
    const module = path!.startsWith("#")
      ? `${path!.slice(1)}.ts`
      : join(dirname(file), `${path}.ts`);
    return existsSync(join(root, module)) ? module : module.replace(/\.ts$/, "/index.ts");
  });
}

const listing = ["ls-files", "--cached", "--others", "--exclude-standard", "*.ts"];
const imports: Imports = new Map(
  execFileSync("git", listing, { cwd: root, encoding: "utf8" })
    .split("\n")
    .filter((file) => file !== "" && existsSync(join(root, file)))
    .map((file) => [file, importsOf(file)]),
);

/**
 * The shortest circle through each file that is imported from another folder and leads back there.
 */
function circles(all: Imports): string[] {
  const folderOf = (file: string) => file.split("/")[0];
  return [...all.keys()].flatMap((start) => {
    // A Map is iterated to its end while it grows.
    const ways = new Map([[start, start]]);
    for (const [file, way] of ways)
      for (const next of all.get(file) ?? []) {
        if (next === start && folderOf(file) !== folderOf(start)) return [`${way} > ${next}`];
        if (!ways.has(next)) ways.set(next, `${way} > ${next}`);
      }
    return [];
  });
}

test("no circle of imports joins inventory, components, artifacts or other folders", () => {
  expect(circles(imports)).toEqual([]);
});

test("an inventory that imported the layers would close one", () => {
  const spoilt = new Map(imports).set("inventory/site.ts", ["components/layer.ts"]);
  expect(circles(spoilt)).toContain("inventory/site.ts > components/layer.ts > inventory/site.ts");
});
